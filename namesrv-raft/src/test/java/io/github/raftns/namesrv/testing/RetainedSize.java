package io.github.raftns.namesrv.testing;

import io.github.raftns.rpc.model.Names;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.openjdk.jol.vm.VM;
import org.openjdk.jol.vm.VirtualMachine;

/** Measures the heap that objects take, by walking their references. No collector is involved, so the result is exact. */
public final class RetainedSize {
    static {
        System.setProperty("jol.magicFieldOffset", "true"); // for records and lambdas
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
    }

    private static final VirtualMachine JVM = VM.current();

    private final Map<Class<?>, long[]> referenceOffsets = new HashMap<>();
    private final Map<Shape, Long> sizes = new HashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> unvisited = new ArrayDeque<>();

    private record Shape(Class<?> type, int length) {}

    private RetainedSize() {}

    /** Returns the bytes of all that these objects reach. JOL's own walk takes seconds for a megabyte. */
    public static long of(Object... roots) {
        RetainedSize walk = new RetainedSize();
        Arrays.stream(roots).forEach(walk::reach);
        long bytes = 0;
        while (!walk.unvisited.isEmpty()) {
            bytes += walk.visit(walk.unvisited.remove());
        }
        return bytes;
    }

    private void reach(Object object) {
        boolean belongsToJvm = object instanceof Class || object instanceof Thread || object instanceof Reference;
        if (object != null && !belongsToJvm && seen.add(object)) {
            unvisited.add(object);
        }
    }

    private long visit(Object object) {
        Class<?> type = object.getClass();
        if (object instanceof Object[] elements) {
            Arrays.stream(elements).forEach(this::reach);
        }
        for (long offset : referenceOffsets.computeIfAbsent(type, RetainedSize::referenceOffsetsOf)) {
            reach(JVM.getObject(object, offset));
        }
        Shape shape = new Shape(type, type.isArray() ? Array.getLength(object) : 0);
        return sizes.computeIfAbsent(shape, any -> JVM.sizeOf(object));
    }

    private static long[] referenceOffsetsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .mapToLong(JVM::fieldOffset)
                .toArray();
    }

    /** Returns a name of the greatest length. One of its characters makes the JVM use two bytes for each. */
    public static String longestName(Object distinction) {
        String end = "名" + distinction;
        return "x".repeat(Names.LENGTH_MAX - end.length()) + end;
    }
}
