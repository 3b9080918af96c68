package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that every member listed in {@code released-api.txt} is still public, with the same signature. The file lists
 * the calls that the manual shows, what makes their arguments, and what reads their results. Other members may change.
 *
 * <p>A line is {@code class: member} as {@code javap} prints it, without the prefixes {@code io.github.raftns},
 * {@code java.lang}, {@code java.util} and {@code java.time}. Of the modifiers only {@code static} is compared.
 */
class ReleasedApiTest {
    @Test
    void everyReleasedMemberStillExists() throws IOException {
        List<String> released;
        try (InputStream in = getClass().getResourceAsStream("/released-api.txt")) {
            released = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }

        assertThat(released).anyMatch(line -> line.startsWith("client.")).anyMatch(line -> line.startsWith("rpc."));
        assertThat(missing(released))
                .as("released members that were removed or changed")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client.api.Member: String nickname()", // method removed
                "client.api.Member: long id()", // return type changed
                "client.api.Member: static String id()", // no longer static
                "client.api.Member: static client.api.Member parse(CharSequence)", // parameter changed
                "client.api.Member: client.api.Member(String)", // constructor removed
                "client.api.Stamp: Optional<String> leader()", // type argument changed
                "client.api.NodeHealth: static client.api.NodeHealth GONE", // constant removed
                "client.NameServerClient: void close() throws java.io.IOException", // exception changed
                "client.NameServer: static concurrent.Executor HERE", // member not public
                "client.Observers: void clusterReplaced(String, String)", // class not public
                "rpc.model.Gone: String value()" // class removed
            })
    void aMissingMemberIsReported(String gone) {
        assertThat(missing(List.of("client.api.Member: String id()", gone))).containsExactly(gone);
    }

    private static List<String> missing(List<String> released) {
        return released.stream()
                .filter(line -> {
                    String[] parts = line.split(": ", 2);
                    return !publicMembers(parts[0]).contains(parts[1].replace("synchronized ", ""));
                })
                .toList();
    }

    private static Set<String> publicMembers(String className) {
        Class<?> type;
        try {
            type = Class.forName("io.github.raftns." + className);
        } catch (ClassNotFoundException removed) {
            return Set.of();
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            return Set.of();
        }
        Set<String> members = new HashSet<>();
        for (Field field : type.getFields()) {
            members.add(modifier(field) + name(field.getGenericType()) + " " + field.getName());
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            members.add(signature(constructor, name(type)));
        }
        for (Method method : type.getMethods()) {
            members.add(signature(method, name(method.getGenericReturnType()) + " " + method.getName()));
        }
        return members;
    }

    private static String signature(Executable member, String head) {
        return modifier(member)
                + names("<", member.getTypeParameters(), "> ")
                + head + "(" + names("", member.getGenericParameterTypes(), "") + ")"
                + names(" throws ", member.getGenericExceptionTypes(), "");
    }

    private static String modifier(Member member) {
        return Modifier.isStatic(member.getModifiers()) ? "static " : "";
    }

    private static String names(String prefix, Type[] types, String suffix) {
        return types.length == 0
                ? ""
                : Arrays.stream(types).map(ReleasedApiTest::name).collect(Collectors.joining(", ", prefix, suffix));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("io\\.github\\.raftns\\.|java\\.(lang|util|time)\\.", "");
    }
}
