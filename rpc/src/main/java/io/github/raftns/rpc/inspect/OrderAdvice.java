package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.ShellText;

/** Words the advice about a topic's order configuration, which both the nodes and {@code ns} give. */
public final class OrderAdvice {
    private OrderAdvice() {}

    public static String howToChange(String topic) {
        return "Changing the order configuration moves keys to other queues. To do so, run this with a value such as"
                + " 'broker-a:8;broker-b:8': " + ShellText.command("ns kv put ORDER_TOPIC_CONFIG", topic) + " <VALUE>";
    }
}
