package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import java.util.Objects;

/** Describes one row that an applied entry put or removed. The route view is built from these alone. */
public sealed interface RouteChange {
    record GroupPut(GroupRecord group) implements RouteChange {
        public GroupPut {
            Objects.requireNonNull(group, "group");
        }
    }

    record GroupRemoved(BrokerName name) implements RouteChange {
        public GroupRemoved {
            Objects.requireNonNull(name, "name");
        }
    }

    record ReplicaPut(ReplicaRecord replica) implements RouteChange {
        public ReplicaPut {
            Objects.requireNonNull(replica, "member");
        }
    }

    record ReplicaRemoved(BrokerKey key) implements RouteChange {
        public ReplicaRemoved {
            Objects.requireNonNull(key, "key");
        }
    }

    /** @param packed all topics that the broker name now has in this bucket; the row is removed if it is empty */
    record TopicsReplaced(BrokerName broker, int bucket, PackedBucket packed) implements RouteChange {
        public TopicsReplaced {
            Objects.requireNonNull(broker, "broker");
            if (!packed.isEmpty() && packed.bucket() != bucket) {
                throw new IllegalArgumentException("the topics are of bucket " + packed.bucket() + ", not " + bucket);
            }
        }
    }

    record TombstonePut(Tombstone tombstone) implements RouteChange {
        public TombstonePut {
            Objects.requireNonNull(tombstone, "tombstone");
        }
    }

    record TombstoneRemoved(BrokerName broker, TopicName topic) implements RouteChange {
        public TombstoneRemoved {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(topic, "topic");
        }
    }

    record KvPut(KvKey item, KvValue value) implements RouteChange {
        public KvPut {
            Objects.requireNonNull(item, "item");
            Objects.requireNonNull(value, "value");
        }
    }

    record KvRemoved(KvKey item) implements RouteChange {
        public KvRemoved {
            Objects.requireNonNull(item, "item");
        }
    }

    /** A namespace is known from its first item on and stays known without any. */
    record NamespacePut(KvNamespace namespace) implements RouteChange {
        public NamespacePut {
            Objects.requireNonNull(namespace, "namespace");
        }
    }

    record SettingPut(ClusterSetting setting, boolean on) implements RouteChange {
        public SettingPut {
            Objects.requireNonNull(setting, "setting");
        }
    }

    record MembershipPut(Membership membership) implements RouteChange {
        public MembershipPut {
            Objects.requireNonNull(membership, "membership");
        }
    }

    record SessionPut(SessionRecord session) implements RouteChange {
        public SessionPut {
            Objects.requireNonNull(session, "session");
        }
    }

    record SessionRemoved(SessionId session) implements RouteChange {
        public SessionRemoved {
            Objects.requireNonNull(session, "session");
        }
    }

    record UnregisterPut(UnregisterRecord record) implements RouteChange {
        public UnregisterPut {
            Objects.requireNonNull(record, "record");
        }
    }

    record FailoverGroupPut(FailoverGroup group) implements RouteChange {}

    /** Only a group without replicas is removed. */
    record FailoverGroupRemoved(BrokerName name) implements RouteChange {}
}
