package io.github.raftns.namesrv.replication.peer;

import com.caucho.hessian.io.AbstractHessianInput;
import com.caucho.hessian.io.Deserializer;
import com.caucho.hessian.io.HessianProtocolException;
import com.caucho.hessian.io.Serializer;
import com.caucho.hessian.io.SerializerFactory;

/**
 * Restricts Hessian to the {@link Envelopes}. It refuses every other class by name,
 * before it is loaded: collections, arrays, throwables and remote objects too. It is the second line of defence behind
 * {@link EnvelopeGrammar}. Thread-safe.
 */
final class EnvelopeFactory extends SerializerFactory {
    @Override
    @SuppressWarnings("rawtypes") // Hessian's signatures are
    public Serializer getSerializer(Class type) throws HessianProtocolException {
        checkAllowed(type);
        return super.getSerializer(type);
    }

    @Override
    @SuppressWarnings("rawtypes") // Hessian's signatures are
    public Deserializer getDeserializer(Class type) throws HessianProtocolException {
        checkAllowed(type);
        return super.getDeserializer(type);
    }

    @Override
    public Deserializer getDeserializer(String type) throws HessianProtocolException {
        Class<?> envelope = Envelopes.named(type).orElse(null);
        if (envelope == null) {
            throw refused(type);
        }
        return super.getDeserializer(envelope);
    }

    @Override
    public Object readList(AbstractHessianInput in, int length, String type) throws HessianProtocolException {
        throw refused("list of " + type);
    }

    @Override
    public Object readMap(AbstractHessianInput in, String type) throws HessianProtocolException {
        throw refused("map of " + type);
    }

    private static void checkAllowed(Class<?> type) throws HessianProtocolException {
        if (!Envelopes.contains(type)) {
            throw refused(type.getName());
        }
    }

    private static HessianProtocolException refused(String type) {
        return new HessianProtocolException("refused class " + type + " in a message between nodes");
    }
}
