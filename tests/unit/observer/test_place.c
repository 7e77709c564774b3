/* Whether a request means us. */
#include "unit/support/unit.h"

#include "web/place.h"

#include <string.h>

static struct place at(const char *host, uint16_t port)
{
    struct place p;
    assert_true(place_read(&p, host, port));
    return p;
}

static void addresses_are_read(void **state)
{
    struct place p;
    char url[80];
    (void)state;
    assert_false(place_read(&p, "example.org", 1));
    assert_false(place_read(&p, "", 1));
    assert_false(place_read(&p, "127.0.0.1:80", 1));
    assert_false(
        place_read(&p, "1234567890123456789012345678901234567890123456789012345678901234", 1));
    p = at("localhost", 7400);
    place_url(&p, url, sizeof url);
    assert_string_equal(url, "http://127.0.0.1:7400");
    p = at("::1", 7400);
    place_url(&p, url, sizeof url);
    assert_string_equal(url, "http://[::1]:7400");
    p = at("0.0.0.0", 7400);
    place_url(&p, url, sizeof url);
    assert_string_equal(url, "http://127.0.0.1:7400");
}

static void on_this_machine_only_we_are_meant(void **state)
{
    static const char *const good[] = {"127.0.0.1",      "127.0.0.2:8400", "[::1]:8400",
                                       "127.0.0.1:7400", "localhost:7400", "LOCALHOST:7400"};
    static const char *const bad[] = {
        "",
        ":",
        ":7400",
        "127.0.0.1:",
        "127.0.0.1:07400x",
        "127.0.0.1:74000",
        "127.0.0.1:-7400",
        "127.0.0.1:+7400",
        "127.0.0.1 :7400",
        "127.0.0.1:7400, 127.0.0.1:7400",
        "0.0.0.0:7400",
        "192.168.1.7:7400",
        "127.example:7400",
        "[::1",
        "evil.example:7400",
        "localhost.evil.example:7400",
        "127.0.0.1.evil.example:7400",
        "user@127.0.0.1:7400",
    };
    (void)state;
    struct place p = at("127.0.0.1", 7400);
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        assert_true(place_is_host(&p, good[i]));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (place_is_host(&p, bad[i]))
            fail_msg("%s", bad[i]);
    p = at("::1", 7400);
    assert_true(place_is_host(&p, "[::1]:7400"));
    assert_true(place_is_host(&p, "localhost:7400"));
    assert_true(place_is_host(&p, "127.0.0.1:8400"));
    p = at("127.0.0.1", 80);
    assert_true(place_is_host(&p, "127.0.0.1"));
}

/* By any address, also through somebody's ports; by a name never. */
static void beyond_this_machine_names_stay_out(void **state)
{
    (void)state;
    struct place p = at("0.0.0.0", 7400);
    assert_true(place_is_host(&p, "192.168.1.7:7400"));
    assert_true(place_is_host(&p, "192.168.1.7:8080"));
    assert_true(place_is_host(&p, "[fe80::1]:7400"));
    assert_true(place_is_host(&p, "localhost:8080"));
    assert_false(place_is_host(&p, "evil.example:7400"));
    assert_false(place_is_host(&p, "1.2.3.4.evil.example"));
    p = at("192.168.1.7", 7400);
    assert_true(place_is_host(&p, "192.168.1.7:7400"));
    assert_false(place_is_host(&p, "localhost:7400"));
    assert_false(place_is_host(&p, "192.168.1.7:8400"));
    assert_false(place_is_host(&p, "192.168.1.8:7400"));
}

static void origins_are_hosts(void **state)
{
    (void)state;
    struct place p = at("127.0.0.1", 7400);
    assert_true(place_is_origin(&p, "127.0.0.1:7400", "http://127.0.0.1:7400"));
    assert_true(place_is_origin(&p, "localhost:7400", "http://LocalHost:7400"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "http://localhost:7400"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "https://127.0.0.1:7400"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "http://127.0.0.1:7400/"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "http://127.0.0.1"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "null"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", ""));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "http://a@127.0.0.1:7400"));
}

static void what_is_in_front_is_let_in(void **state)
{
    static const char *const bad[] = {"",
                                      "lab.example.org",
                                      "http://",
                                      "https:///",
                                      "ftp://lab.example.org",
                                      "https://lab.example.org/orrery",
                                      "https://lab.example.org?x",
                                      "https://lab example.org",
                                      "https://me@lab.example.org",
                                      "https://lab.example.org:",
                                      "https://lab.example.org:70000",
                                      "https://*.example.org"};
    (void)state;
    struct place p = at("127.0.0.1", 7400);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (place_read_front(&p, bad[i]))
            fail_msg("%s", bad[i]);
    assert_true(place_read_front(&p, "HTTPS://lab.example.org:443/"));
    assert_string_equal(p.front, "https://lab.example.org");
    assert_true(place_is_host(&p, "Lab.example.org"));
    assert_true(place_is_host(&p, "127.0.0.1:7400")); /* A proxy may say that. */
    assert_false(place_is_host(&p, "lab.example.org:7400"));
    assert_false(place_is_host(&p, "evil.example"));
    assert_false(place_is_host(&p, "lab.example.org.evil.example"));
    assert_true(place_is_origin(&p, "lab.example.org", "https://lab.example.org"));
    assert_true(place_is_origin(&p, "127.0.0.1:7400", "https://lab.example.org"));
    assert_true(place_is_origin(&p, "127.0.0.1:7400", "http://127.0.0.1:7400"));
    assert_false(place_is_origin(&p, "lab.example.org", "http://lab.example.org"));
    assert_false(place_is_origin(&p, "127.0.0.1:7400", "https://evil.example"));
    assert_true(place_read_front(&p, "http://lab.local:8080"));
    assert_true(place_is_host(&p, "lab.local:8080"));
    assert_true(place_is_origin(&p, "lab.local:8080", "http://lab.local:8080"));
    assert_false(place_is_host(&p, "lab.example.org"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_are_read),
        cmocka_unit_test(on_this_machine_only_we_are_meant),
        cmocka_unit_test(beyond_this_machine_names_stay_out),
        cmocka_unit_test(origins_are_hosts),
        cmocka_unit_test(what_is_in_front_is_let_in),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
