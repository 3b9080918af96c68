package io.github.raftns.agent;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import javax.management.ReflectionException;

/** Shows the agent's status as a read-only MBean. */
final class StatusBean implements DynamicMBean {
    private static final String NAME = "io.github.raftns:type=Agent";

    private final Supplier<Map<String, Object>> status;

    private StatusBean(Supplier<Map<String, Object>> status) {
        this.status = status;
    }

    /** Registers the MBean, and returns a task that unregisters it. Further copies of the agent get a number. */
    static Runnable register(Supplier<Map<String, Object>> status) {
        for (int copy = 1; ; copy++) {
            try {
                ObjectName name = new ObjectName(copy == 1 ? NAME : NAME + ",copy=" + copy);
                ManagementFactory.getPlatformMBeanServer().registerMBean(new StatusBean(status), name);
                return () -> unregister(name);
            } catch (JMException refused) {
                if (!(refused instanceof InstanceAlreadyExistsException)) {
                    throw new IllegalStateException(refused);
                }
            }
        }
    }

    private static void unregister(ObjectName name) {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
        } catch (JMException refused) {
            throw new IllegalStateException(refused);
        }
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        Object value = status.get().get(name);
        if (value == null) {
            throw new AttributeNotFoundException(name);
        }
        return value;
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        Map<String, Object> values = status.get();
        AttributeList found = new AttributeList();
        Arrays.stream(names)
                .filter(values::containsKey)
                .forEach(name -> found.add(new Attribute(name, values.get(name))));
        return found;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanAttributeInfo[] attributes = status.get().entrySet().stream()
                .map(value -> new MBeanAttributeInfo(
                        value.getKey(), value.getValue().getClass().getName(), value.getKey(), true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(StatusBean.class.getName(), "The state of the raftns agent", attributes, null, null, null);
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] types) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation));
    }
}
