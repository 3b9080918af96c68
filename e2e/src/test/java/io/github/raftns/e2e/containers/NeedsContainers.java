package io.github.raftns.e2e.containers;

import io.github.raftns.testkit.Group;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Marks a class of this group. It runs only if its caller has provided an engine and a cluster for it. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag(Group.CONTAINERS)
@EnabledIfEnvironmentVariable(
        named = "RAFTNS_LOAD_IMAGE",
        matches = ".+",
        disabledReason = "run it with: tools/test-group containers")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@interface NeedsContainers {}
