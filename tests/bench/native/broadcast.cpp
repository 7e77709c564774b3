// The main thread handles messages, and a second thread retries. Orrery's messages have no spaces, so
// searching for a key is enough to parse them.
#include <chrono>
#include <iostream>
#include <map>
#include <mutex>
#include <set>
#include <sstream>
#include <thread>
#include <vector>

using std::string;

static std::mutex lock;
static std::vector<string> neighbors;
static std::set<string> values;
static std::map<string, string> unacknowledged;

static string field(const string &line, const string &key, const char *ends = ",}")
{
    const size_t start = line.find(key + ":") + key.size() + 1;
    return line.substr(start, line.find_first_of(ends, start) - start);
}

static string send(const string &src, const string &dest, const string &fields)
{
    string line = "{\"src\":" + src + ",\"dest\":" + dest + ",\"body\":{" + fields + "}}\n";
    std::cout << line;
    return line;
}

static void handle(const string &line)
{
    static long last_id;
    const string src = field(line, "\"src\""), me = field(line, "\"dest\"");
    const string type = field(line, "\"type\"");
    string reply = "\"type\":" + type.substr(0, type.size() - 1) + "_ok\"";
    if (type == "\"broadcast_ok\"") {
        unacknowledged.erase(field(line, "\"in_reply_to\""));
        return;
    }
    if (type == "\"topology\"") {
        std::istringstream names(field(line, me, "]").substr(1));
        for (string name; std::getline(names, name, ',');)
            neighbors.push_back(name);
    } else if (type == "\"broadcast\"" && values.insert(field(line, "\"message\"")).second) {
        const string body = "\"type\":\"broadcast\",\"message\":" + field(line, "\"message\"");
        for (const string &dest : neighbors) {
            const string id = std::to_string(++last_id);
            if (dest != src)
                unacknowledged[id] = send(me, dest, body + ",\"msg_id\":" + id);
        }
    } else if (type == "\"read\"") {
        string list;
        for (const string &value : values)
            list += (list.empty() ? "" : ",") + value;
        reply += ",\"messages\":[" + list + "]";
    }
    send(me, src, reply + ",\"in_reply_to\":" + field(line, "\"msg_id\""));
}

int main()
{
    std::thread([] {
        for (;;) {
            std::this_thread::sleep_for(std::chrono::milliseconds(500));
            std::lock_guard guard(lock);
            for (const auto &[id, line] : unacknowledged)
                std::cout << line;
            std::cout.flush();
        }
    }).detach();
    for (string line; std::getline(std::cin, line);) {
        std::lock_guard guard(lock);
        handle(line);
        std::cout.flush();
    }
}
