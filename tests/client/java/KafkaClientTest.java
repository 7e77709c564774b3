// Creates a topic, commits a transaction across a broker crash, and reads it in a consumer group.
// Arguments: the orrery program and the brokers' addresses.

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class KafkaClientTest {
    static final String TOPIC = "orders";
    static final int PARTITIONS = 3;
    static String orrery;
    static String brokers;

    static void expectEqual(String what, Object expected, Object got) {
        System.out.println(expected.equals(got) ? "ok " + what : "not ok " + what + ": " + got + " is not " + expected);
    }

    static void sendToEveryPartition(KafkaProducer<String, String> producer, String value) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(TOPIC, partition, null, value)).get();
        }
    }

    static void write(Admin admin) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "transactional.id", "writer");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            sendToEveryPartition(producer, "aborted");
            producer.abortTransaction();

            producer.beginTransaction();
            sendToEveryPartition(producer, "before");
            // Each broker leads one partition, so this crash moves a leader as well as the coordinator.
            int coordinator = admin.describeTransactions(List.of("writer")).description("writer").get().coordinatorId();
            int status = new ProcessBuilder(orrery, "kill", "n" + coordinator).start().waitFor();
            expectEqual("the transaction's coordinator is killed", 0, status);
            sendToEveryPartition(producer, "after");
            producer.commitTransaction();
        }
    }

    /** Reads until every partition has delivered its last record, and returns the values by partition. */
    static Map<Integer, List<String>> read(KafkaConsumer<String, String> consumer) {
        Map<Integer, List<String>> values = new HashMap<>();
        consumer.subscribe(List.of(TOPIC));
        while (values.values().stream().filter(list -> list.contains("after")).count() < PARTITIONS) {
            for (var record : consumer.poll(Duration.ofSeconds(1))) {
                values.computeIfAbsent(record.partition(), partition -> new ArrayList<>()).add(record.value());
            }
        }
        return values;
    }

    static void readInGroup(Admin admin) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "group.id", "readers",
                "isolation.level", "read_committed", "auto.offset.reset", "earliest", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var once = List.of("before", "after");
            expectEqual("the group reads the committed records once and in order", Map.of(0, once, 1, once, 2, once),
                    read(consumer));
            consumer.commitSync();
            var first = new TopicPartition(TOPIC, 0);
            var offsets = admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata().get();
            expectEqual("the group's offset is committed", consumer.position(first), offsets.get(first).offset());
        }
    }

    public static void main(String[] arguments) throws Exception {
        orrery = arguments[0];
        brokers = arguments[1];
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            var topic = new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(topic)).all().get();
            write(admin);
            readInGroup(admin);
        }
    }
}
