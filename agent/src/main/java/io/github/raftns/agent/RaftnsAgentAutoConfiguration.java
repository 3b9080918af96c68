package io.github.raftns.agent;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Lazy;

/**
 * Starts the agent in a Spring Boot application that has its jar as a dependency.
 *
 * <p>It must use nothing of Spring but annotations. With {@code -javaagent}, Spring Boot finds this class through the
 * system class loader, which cannot see the Spring inside a fat jar. The JVM then drops the annotations, and the bean does
 * nothing.
 */
@Lazy(false)
public class RaftnsAgentAutoConfiguration {
    @Value("${raftns.agent.options:}")
    public void start(String options) {
        RaftnsAgent.start(options);
    }
}
