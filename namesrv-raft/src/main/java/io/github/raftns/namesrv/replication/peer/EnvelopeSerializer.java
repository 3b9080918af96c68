package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.rpc.exception.RpcServerException;
import com.alipay.remoting.serialization.Serializer;
import com.alipay.remoting.serialization.SerializerManager;
import com.caucho.hessian.io.Hessian2Input;
import com.caucho.hessian.io.Hessian2Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Replaces bolt's Hessian serializer, for the whole process, with one that accepts only the {@link Envelopes}. Hessian
 * would instantiate any class that the bytes name. So the bytes must first pass {@link EnvelopeGrammar}, and Hessian
 * then uses a factory that is restricted to the same classes. An error travels as plain text, never as an object. A
 * reply that is refused fails the call that waits for it. Any thread.
 */
public final class EnvelopeSerializer implements Serializer {
    /** The first byte of an error text. No Hessian message starts with it. */
    private static final byte TEXT = 0x7f;

    private static final int TEXT_BYTES_MAX = 512;
    private static final EnvelopeSerializer INSTANCE = new EnvelopeSerializer();

    private final EnvelopeFactory factory = new EnvelopeFactory();

    private EnvelopeSerializer() {}

    /** Idempotent. Bolt asks for its serializer at each message, so this must only precede the first one. */
    public static void install() {
        SerializerManager.addSerializer(SerializerManager.Hessian2, INSTANCE);
    }

    @Override
    public byte[] serialize(Object object) throws CodecException {
        if (object instanceof Throwable failure) {
            return text(failure);
        }
        if (object == null || !Envelopes.contains(object.getClass())) {
            throw new CodecException("not a message between nodes: "
                    + (object == null ? "null" : object.getClass().getName()));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Hessian2Output output = new Hessian2Output(bytes);
        output.setSerializerFactory(factory);
        try {
            output.writeObject(object);
            output.close();
        } catch (IOException broken) {
            throw new CodecException("cannot encode " + object.getClass().getSimpleName(), broken);
        }
        byte[] content = ((Envelope) object).content();
        return ByteBuffer.allocate(bytes.size() + content.length)
                .put(bytes.toByteArray())
                .put(content)
                .array();
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the signature is bolt's
    public <T> T deserialize(byte[] data, String className) throws CodecException {
        try {
            return (T) decode(data, className);
        } catch (CodecException refused) {
            if (Envelopes.isRequest(className)) {
                throw refused; // bolt sends an error reply
            }
            // Bolt would only log an exception and never complete the call. PeerClient fails the call on this result.
            return (T) new RemoteFailure(refused.getMessage());
        }
    }

    private Object decode(byte[] data, String className) throws CodecException {
        if (data.length > 0 && data[0] == TEXT) {
            if (!RpcServerException.class.getName().equals(className)) {
                throw new CodecException("refused a message between nodes: a text in place of " + className);
            }
            int length = Math.min(data.length - 1, TEXT_BYTES_MAX);
            return new RemoteFailure(new String(data, 1, length, StandardCharsets.UTF_8));
        }
        EnvelopeGrammar.Checked checked = EnvelopeGrammar.check(data);
        Class<?> type = checked.type();
        if (!type.getName().equals(className)) {
            throw new CodecException(
                    "refused a message between nodes: a " + type.getSimpleName() + " in place of " + className);
        }
        Hessian2Input input = new Hessian2Input(new ByteArrayInputStream(data, 0, checked.end()));
        input.setSerializerFactory(factory);
        try {
            Envelope envelope = (Envelope) input.readObject(type);
            input.close();
            if (!envelope.attach(Arrays.copyOfRange(data, checked.end(), data.length))) {
                throw new CodecException("refused a message between nodes: the content of a " + type.getSimpleName()
                        + " is not of the length that it announces");
            }
            return envelope;
        } catch (IOException broken) {
            throw new CodecException("cannot decode " + type.getSimpleName(), broken);
        }
    }

    private static byte[] text(Throwable failure) {
        byte[] utf8 =
                (failure.getClass().getSimpleName() + ": " + failure.getMessage()).getBytes(StandardCharsets.UTF_8);
        byte[] text = Arrays.copyOf(new byte[] {TEXT}, 1 + Math.min(utf8.length, TEXT_BYTES_MAX));
        System.arraycopy(utf8, 0, text, 1, text.length - 1);
        return text;
    }

    /** Reports a failure on another node, with the text that the node sent. */
    static final class RemoteFailure extends Exception {
        private static final long serialVersionUID = 1L;

        RemoteFailure(String text) {
            super(text, null, false, false);
        }
    }
}
