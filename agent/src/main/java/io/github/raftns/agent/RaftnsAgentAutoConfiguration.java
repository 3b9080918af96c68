package io.github.raftns.agent;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Lazy;

/**
 * Starts the agent in a Spring Boot application, gives it that application's options, and adds its metrics and health
 * detail.
 *
 * <p>It must use nothing of Spring but annotations. With {@code -javaagent}, Spring Boot finds this class through the
 * system class loader, which cannot see the Spring inside a fat jar, and the JVM then drops the annotations. But Spring
 * reads conditions from the class file, so the work is done in a condition that always holds. That is also before any
 * producer is created.
 */
@Lazy(false)
@ConditionalOnExpression("T(io.github.raftns.agent.RaftnsAgentAutoConfiguration).install(beanFactory)")
public class RaftnsAgentAutoConfiguration {
    /** Is called by Spring, possibly several times. It never throws, and returns true. */
    public static boolean install(Object beanFactory) {
        RaftnsAgent.LOG.guard("work with Spring", () -> {
            SpringBeans beans = new SpringBeans(beanFactory);
            RaftnsAgent.start(beans.options(RaftnsAgent.OPTIONS_PROPERTY));
            beans.addMetrics(RaftnsAgent::status);
            beans.addHealth(RaftnsAgent::status);
        });
        return true;
    }

    /** Starts the agent in an application whose conditions were evaluated when it was built. */
    @Value("${raftns.agent.options:}")
    public void start(String options) {
        RaftnsAgent.start(options);
    }
}
