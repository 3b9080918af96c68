package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;

/** Asks for the replicas of one broker group: {@code MEMBER_GROUP} (code 901). */
public record MemberGroupRequest(ClusterName cluster, BrokerName name) implements Request {}
