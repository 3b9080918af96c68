package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicChunk;
import io.github.raftns.rpc.model.TopicName;
import java.util.Objects;

/** Describes one row that an applied entry put or removed. The route view is built from these alone. */
public sealed interface RouteChange
        permits RouteChange.GroupPut,
                RouteChange.GroupRemoved,
                RouteChange.ReplicaPut,
                RouteChange.ReplicaRemoved,
                RouteChange.TopicsReplaced,
                RouteChange.TombstonePut,
                RouteChange.TombstoneRemoved,
                RouteChange.KvPut,
                RouteChange.KvRemoved,
                RouteChange.NamespacePut,
                RouteChange.SettingPut,
                RouteChange.MembershipPut,
                RouteChange.FailoverGroupPut,
                RouteChange.FailoverGroupRemoved,
                RouteChange.UnregisterPut,
                RouteChange.SessionPut,
                RouteChange.SessionRemoved {
    void accept(Visitor visitor);

    interface Visitor {
        void on(GroupPut change);

        void on(GroupRemoved change);

        void on(ReplicaPut change);

        void on(ReplicaRemoved change);

        void on(TopicsReplaced change);

        void on(TombstonePut change);

        void on(TombstoneRemoved change);

        void on(KvPut change);

        void on(KvRemoved change);

        void on(NamespacePut change);

        void on(SettingPut change);

        void on(MembershipPut change);

        void on(FailoverGroupPut change);

        void on(FailoverGroupRemoved change);

        void on(UnregisterPut change);

        void on(SessionPut change);

        void on(SessionRemoved change);
    }

    record GroupPut(GroupRecord group) implements RouteChange {
        public GroupPut {
            Objects.requireNonNull(group, "group");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record GroupRemoved(BrokerName name) implements RouteChange {
        public GroupRemoved {
            Objects.requireNonNull(name, "name");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record ReplicaPut(ReplicaRecord replica) implements RouteChange {
        public ReplicaPut {
            Objects.requireNonNull(replica, "member");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record ReplicaRemoved(BrokerKey key) implements RouteChange {
        public ReplicaRemoved {
            Objects.requireNonNull(key, "key");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** @param chunk all topics that the broker name now has in this bucket; the row is removed if it is empty */
    record TopicsReplaced(BrokerName broker, int bucket, TopicChunk chunk) implements RouteChange {
        public TopicsReplaced {
            Objects.requireNonNull(broker, "broker");
            if (!chunk.isEmpty() && chunk.bucket() != bucket) {
                throw new IllegalArgumentException("the topics are of bucket " + chunk.bucket() + ", not " + bucket);
            }
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record TombstonePut(Tombstone tombstone) implements RouteChange {
        public TombstonePut {
            Objects.requireNonNull(tombstone, "tombstone");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record TombstoneRemoved(BrokerName broker, TopicName topic) implements RouteChange {
        public TombstoneRemoved {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(topic, "topic");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record KvPut(KvKey item, KvValue value) implements RouteChange {
        public KvPut {
            Objects.requireNonNull(item, "item");
            Objects.requireNonNull(value, "value");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record KvRemoved(KvKey item) implements RouteChange {
        public KvRemoved {
            Objects.requireNonNull(item, "item");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** A namespace is known from its first item on and stays known without any. */
    record NamespacePut(KvNamespace namespace) implements RouteChange {
        public NamespacePut {
            Objects.requireNonNull(namespace, "namespace");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record SettingPut(ClusterSetting setting, boolean on) implements RouteChange {
        public SettingPut {
            Objects.requireNonNull(setting, "setting");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record MembershipPut(Membership membership) implements RouteChange {
        public MembershipPut {
            Objects.requireNonNull(membership, "membership");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record SessionPut(SessionRecord session) implements RouteChange {
        public SessionPut {
            Objects.requireNonNull(session, "session");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record SessionRemoved(SessionId session) implements RouteChange {
        public SessionRemoved {
            Objects.requireNonNull(session, "session");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record UnregisterPut(UnregisterRecord record) implements RouteChange {
        public UnregisterPut {
            Objects.requireNonNull(record, "record");
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    record FailoverGroupPut(FailoverGroup group) implements RouteChange {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** Only a group without replicas is removed. */
    record FailoverGroupRemoved(BrokerName name) implements RouteChange {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }
}
