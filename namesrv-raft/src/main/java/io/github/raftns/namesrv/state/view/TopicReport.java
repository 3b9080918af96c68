package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;

/** Holds what one broker name reports of a topic. */
record TopicReport(BrokerName broker, ReportedTopic topic) {}
