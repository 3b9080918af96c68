package io.github.raftns.e2e.sidebyside;

/** Describes a topic as a broker reports it. */
record ReportedTopic(String name, int readQueues, int writeQueues, int permission, int flags) {
    static ReportedTopic of(String name) {
        return new ReportedTopic(name, 4, 4, 6, 0);
    }

    ReportedTopic queues(int count) {
        return new ReportedTopic(name, count, count, permission, flags);
    }

    ReportedTopic permission(int other) {
        return new ReportedTopic(name, readQueues, writeQueues, other, flags);
    }

    ReportedTopic flags(int other) {
        return new ReportedTopic(name, readQueues, writeQueues, permission, other);
    }

    String json(boolean is5) {
        return "{" + (is5 ? "\"attributes\":{}," : "") + "\"order\":false,\"perm\":" + permission
                + ",\"readQueueNums\":" + readQueues + ",\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":"
                + Json.quoted(name) + ",\"topicSysFlag\":" + flags + ",\"writeQueueNums\":" + writeQueues + "}";
    }

    /** Of the compressed layout. */
    String record() {
        return name + " " + readQueues + " " + writeQueues + " " + permission + " SINGLE_TAG";
    }
}
