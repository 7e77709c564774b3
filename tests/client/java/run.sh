# Runs Apache Kafka's own Java client against three brokers.
# shellcheck source=tests/client/cluster.sh
source "${ORRERY_ROOT:?}/tests/client/cluster.sh"
need default-jdk-headless java
begin_brokers --set auto_create_topics_enable=false

timeout 200 java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "${ORRERY_BUILD:?}/jars/client/*" \
    "$ORRERY_ROOT/tests/client/java/KafkaClientTest.java" "$orrery" "$all" 2>"$scratch/java" || {
    echo "not ok the Java client: it exited with $?"
    tail -n 40 "$scratch/java"
}
