// ordinary MODE: a unique-ids node with a thread for each request.
#include <atomic>
#include <chrono>
#include <future>
#include <iostream>
#include <mutex>
#include <stdexcept>
#include <string>
#include <thread>

static std::mutex output;
static std::atomic<int> count;

static std::string field(const std::string &line, const std::string &name)
{
    size_t start = line.find('"' + name + "\":") + name.size() + 3;
    return line.substr(start, line.find_first_of(",}", start) - start);
}

static std::string generate(const std::string &mode, const std::string &node)
{
    std::promise<void> never;
    never.get_future().wait_for(std::chrono::milliseconds(2));
    if (++count == 3 && mode == "throw")
        throw std::runtime_error("the planted exception");
    auto now = std::async([] { return std::chrono::system_clock::now().time_since_epoch(); }).get();
    return "\"generate_ok\",\"id\":[" + node + ",\"" + std::to_string(now.count()) + "\"," + std::to_string(count) + "]";
}

int main(int, char **argv)
{
    std::cin.tie(nullptr);
    for (std::string line; std::getline(std::cin, line);)
        std::thread([=] {
            bool is_init = field(line, "type") == "\"init\"";
            std::string body = is_init ? "\"init_ok\"" : generate(argv[1], field(line, "dest"));
            std::lock_guard<std::mutex> guard(output);
            std::cout << "{\"src\":" << field(line, "dest") << ",\"dest\":" << field(line, "src") << ",\"body\":{\"type\":"
                      << body << ",\"in_reply_to\":" << field(line, "msg_id") << "}}" << std::endl;
        }).detach();
}
