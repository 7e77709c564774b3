# The incidents must report what kcat experiences in a topic that is not the cluster's first.
# shellcheck source=tests/client/cluster.sh
source "${ORRERY_ROOT:?}/tests/client/cluster.sh"
need kcat kcat
begin_brokers --set num_partitions=1 --set default_replication_factor=3 --set min_insync_replicas=3

k() { timeout 60 kcat -b "$all" "$@" 2>>"$scratch/kcat"; }
leader_seen_by() { timeout 60 kcat -b "${brokers[$1]}" -L -t orders | sed -n 's/.*partition 0, leader \([0-9]\).*/\1/p'; }
has_new_leader() { [[ $(leader_seen_by "$follower") = [^$leader] ]]; }
reports() { "$orrery" incidents --json | grep -c "$1" >/dev/null; }
is_rejected() { ! echo rejected | k -P -t orders -X acks=all -X retries=0 && grep -q "Not enough in-sync" "$scratch/kcat"; }
has_records() { [ "$(k -C -t orders -e -q | wc -l)" = "$1" ]; }

echo first | k -P -t lamps
seq 1 30 | k -P -t orders -X acks=all
leader=$(leader_seen_by 1)
follower=$((leader % 3 + 1))
"$orrery" partition "n$leader" >/dev/null
seq 31 41 | all=${brokers[leader]} k -P -t orders -X acks=1
until_so 30 has_new_leader
all=${brokers[$(leader_seen_by "$follower")]} until_so 30 is_rejected
ok "an incident says that the topic rejects writes" until_so 30 reports "topic orders has rejected writes"
"$orrery" heal >/dev/null
ok "kcat misses the records that only the isolated leader had" until_so 30 has_records 30
ok "an incident counts those records" until_so 30 reports "lost 11 acknowledged records"
ok "and names their topic" reports "affected the topic orders"
