package io.github.raftns.agent.stock;

import io.github.raftns.agent.client.Reply;
import io.github.raftns.agent.client.SendOutcome;

/** Holds RocketMQ's codes for the requests that send or pull messages, and for the responses to sends. */
final class SendCodes {
    static final int SYSTEM_ERROR = 1;
    static final int SYSTEM_BUSY = 2;
    static final int SERVICE_NOT_AVAILABLE = 14;

    private static final int FLUSH_DISK_TIMEOUT = 10;
    private static final int SLAVE_NOT_AVAILABLE = 11;
    private static final int FLUSH_SLAVE_TIMEOUT = 12;

    private static final int SEND_MESSAGE = 10;
    private static final int SEND_MESSAGE_V2 = 310;
    private static final int SEND_BATCH_MESSAGE = 320;

    private static final int PULL_MESSAGE = 11;
    private static final int LITE_PULL_MESSAGE = 361;
    private static final int POP_MESSAGE = 200_050;

    private SendCodes() {}

    static boolean isPull(int requestCode) {
        return requestCode == PULL_MESSAGE || requestCode == LITE_PULL_MESSAGE || requestCode == POP_MESSAGE;
    }

    static boolean isSend(int requestCode) {
        return requestCode == SEND_MESSAGE || requestCode == SEND_MESSAGE_V2 || requestCode == SEND_BATCH_MESSAGE;
    }

    static SendOutcome outcome(int responseCode) {
        switch (responseCode) {
            case Reply.SUCCESS:
            case SLAVE_NOT_AVAILABLE:
                return SendOutcome.STORED;
            case SYSTEM_ERROR: // also a busy page cache in 4.x, and too few replicas in sync
                return SendOutcome.SYSTEM_ERROR;
            case SYSTEM_BUSY:
            case SERVICE_NOT_AVAILABLE:
            case FLUSH_DISK_TIMEOUT:
            case FLUSH_SLAVE_TIMEOUT:
                return SendOutcome.REFUSED;
            default:
                return SendOutcome.MESSAGE_REJECTED;
        }
    }
}
