package io.github.raftns.application;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.messaging.MessagingException;
import org.springframework.stereotype.Component;

/** Sends to one topic and consumes it with rocketmq-spring. {@code spring-pom.xml} builds it. */
@SpringBootApplication
public class SpringMain {
    public static void main(String[] arguments) {
        Report.endWithParent();
        ConfigurableApplicationContext context = SpringApplication.run(SpringMain.class, arguments);
        RocketMQTemplate template = context.getBean(RocketMQTemplate.class);
        ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
        context.addApplicationListener((ContextClosedEvent restart) -> timers.shutdown());
        Report.status("start", Report.newId());
        timers.scheduleAtFixedRate(() -> reportStatus(context), 0, 200, TimeUnit.MILLISECONDS);
        Report.print("READY");
        timers.scheduleAtFixedRate(() -> send(template, System.getProperty("lab.topic")), 0, 25, TimeUnit.MILLISECONDS);
    }

    private static void reportStatus(ApplicationContext context) {
        for (Meter meter : context.getBean(MeterRegistry.class).getMeters()) {
            if (meter.getId().getName().startsWith("raftns.")) {
                Report.status(
                        meter.getId().getName(),
                        meter.measure().iterator().next().getValue());
            }
        }
        Report.status("health", context.getBean(HealthEndpoint.class).healthForPath("raftnsAgent"));
    }

    private static void send(RocketMQTemplate template, String topic) {
        String id = Report.newId();
        long startMillis = System.currentTimeMillis();
        try {
            Report.sent(
                    id,
                    topic,
                    startMillis,
                    template.syncSend(topic, id).getMessageQueue().getBrokerName());
        } catch (MessagingException failure) {
            Report.failed(id, topic, startMillis, failure);
        }
    }

    @Component
    @RocketMQMessageListener(topic = "${lab.topic}", consumerGroup = "${lab.topic}")
    public static class Listener implements RocketMQListener<MessageExt> {
        @Override
        public void onMessage(MessageExt message) {
            Report.received(message.getBody(), message.getTopic(), message.getBrokerName());
        }
    }
}
