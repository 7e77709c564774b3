/* latency FOLDER WRITERS [PORT...] prints these medians in microseconds, one per line: a write and
 * sync while WRITERS threads sync their own files at once, a PING of the first server, and a SET on
 * each server. The measurements alternate, because the speed of a disk varies over time.
 *
 * In place of a port, the word "minimal" starts a leader and two followers that do nothing but
 * replicate and sync each request. They show how fast a replicated write can be on this machine. */
#include "socket.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { SAMPLES = 2000, RECORD = 90, FILE_SIZE = 1 << 20, SERVERS_MAX = 8, WRITERS_MAX = 16 };
enum { FOLLOWERS = 2 };

static double microseconds(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (double)t.tv_sec * 1e6 + (double)t.tv_nsec * 1e-3;
}

static int by_value(const void *a, const void *b)
{
    double x = *(const double *)a;
    double y = *(const double *)b;
    return (x > y) - (x < y);
}

/* A file of zeros that were written before. */
static int open_file(const char *folder)
{
    char path[4096];
    snprintf(path, sizeof path, "%s/sync.bytes", folder);
    int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    static const char bytes[FILE_SIZE];
    if (fd < 0 || write(fd, bytes, sizeof bytes) != (ssize_t)sizeof bytes || fsync(fd) < 0)
        fail(path);
    unlink(path);
    return fd;
}

/* A small record behind the one before. */
static double one_sync(int fd, int i)
{
    char record[RECORD];
    memset(record, 'x', sizeof record);
    double begun = microseconds();
    if (pwrite(fd, record, RECORD, (off_t)i * RECORD) != RECORD || fdatasync(fd) < 0)
        fail("sync");
    return microseconds() - begun;
}

static double one_command(int fd, const char *words)
{
    char answer[128];
    double begun = microseconds();
    if (send(fd, words, strlen(words), MSG_NOSIGNAL) < 0 ||
        recv(fd, answer, sizeof answer, 0) <= 0 || answer[0] != '+')
        fail("the server does not answer");
    return microseconds() - begun;
}

struct writer {
    int fd;
    pthread_barrier_t *together; /* Before a sync, and after it. */
};

static void *write_beside(void *ctx)
{
    const struct writer *w = ctx;
    for (int i = 0; i < SAMPLES; i++) {
        pthread_barrier_wait(w->together);
        one_sync(w->fd, i);
        pthread_barrier_wait(w->together);
    }
    return NULL;
}

/* Runs `serve` in a new process, with its own file, and returns a TCP connection to it. The process
 * ends when the connection closes. */
static int start_server(const char *folder, void (*serve)(const char *folder, int peer, int file))
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof at;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;
    if (setsockopt(listener, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) < 0 ||
        bind(listener, (struct sockaddr *)&at, size) < 0 || listen(listener, 1) < 0 ||
        getsockname(listener, (struct sockaddr *)&at, &size) < 0)
        fail("cannot listen");
    char port[16];
    snprintf(port, sizeof port, "%u", ntohs(at.sin_port));
    int file = open_file(folder), client = open_client(port);
    pid_t pid = fork();
    if (pid < 0)
        fail("fork");
    if (pid == 0) {
        close(client);
        serve(folder, accept(listener, NULL, NULL), file);
        _exit(0);
    }
    close(listener);
    close(file);
    return client;
}

static void follow(const char *folder, int leader, int file)
{
    (void)folder;
    char record[RECORD];
    for (int i = 0; recv(leader, record, RECORD, MSG_WAITALL) == RECORD; i++) {
        one_sync(file, i);
        send(leader, "+", 1, MSG_NOSIGNAL);
    }
}

/* Syncs while the followers do, and replies as soon as one of them has acknowledged the request. */
static void lead(const char *folder, int client, int file)
{
    struct pollfd followers[FOLLOWERS];
    ssize_t acknowledged[FOLLOWERS] = {0};
    char record[RECORD] = {0};
    for (int k = 0; k < FOLLOWERS; k++)
        followers[k] = (struct pollfd){.fd = start_server(folder, follow), .events = POLLIN};
    for (int i = 0; recv(client, record, RECORD, 0) > 0; i++) {
        for (int k = 0; k < FOLLOWERS; k++)
            send(followers[k].fd, record, RECORD, MSG_NOSIGNAL);
        one_sync(file, i);
        while (acknowledged[0] <= i && acknowledged[1] <= i) {
            poll(followers, FOLLOWERS, -1);
            for (int k = 0; k < FOLLOWERS; k++) {
                if (!followers[k].revents)
                    continue;
                ssize_t n = recv(followers[k].fd, record, RECORD, 0);
                if (n <= 0)
                    fail("a follower has ended");
                acknowledged[k] += n;
            }
        }
        send(client, "+OK\r\n", 5, MSG_NOSIGNAL);
    }
}

static void tell_median(double took[SAMPLES])
{
    qsort(took, SAMPLES, sizeof took[0], by_value);
    printf("%.2f\n", took[SAMPLES / 2]);
}

int main(int argc, char **argv)
{
    static double sync[SAMPLES], ping[SAMPLES], set[SERVERS_MAX][SAMPLES];
    int servers = argc - 3;
    unsigned writers = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : 0;
    if (writers < 1 || writers > WRITERS_MAX || servers > SERVERS_MAX) {
        fputs("usage: latency FOLDER WRITERS [PORT...]\n", stderr);
        return 2;
    }
    pthread_barrier_t together;
    pthread_t threads[WRITERS_MAX];
    struct writer all[WRITERS_MAX];
    int clients[SERVERS_MAX];
    for (int k = 0; k < servers; k++) /* Before any thread starts, because this may fork. */
        clients[k] = strcmp(argv[3 + k], "minimal") == 0 ? start_server(argv[1], lead)
                                                         : open_client(argv[3 + k]);
    pthread_barrier_init(&together, NULL, writers);
    for (unsigned i = 0; i < writers; i++) {
        all[i] = (struct writer){open_file(argv[1]), &together};
        if (i > 0 && pthread_create(&threads[i], NULL, write_beside, &all[i]) != 0)
            fail("a thread");
    }
    for (int i = 0; i < SAMPLES; i++) {
        char words[128];
        snprintf(words, sizeof words,
                 "*3\r\n$3\r\nSET\r\n$8\r\nkey%05d\r\n$16\r\n0123456789abcdef\r\n", i % 1000);
        pthread_barrier_wait(&together);
        sync[i] = one_sync(all[0].fd, i);
        pthread_barrier_wait(&together);
        if (servers > 0)
            ping[i] = one_command(clients[0], "*1\r\n$4\r\nPING\r\n");
        for (int k = 0; k < servers; k++)
            set[k][i] = one_command(clients[k], words);
    }
    for (unsigned i = 1; i < writers; i++)
        pthread_join(threads[i], NULL);
    tell_median(sync);
    if (servers > 0)
        tell_median(ping);
    for (int k = 0; k < servers; k++)
        tell_median(set[k]);
    return 0;
}
