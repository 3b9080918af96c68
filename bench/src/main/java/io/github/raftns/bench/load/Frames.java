package io.github.raftns.bench.load;

import io.github.raftns.rpc.codec.RequestEncoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Requests that are encoded once and sent over and over, in turn. What changes from one sending to the next is the
 * opaque alone. Immutable; its sources are not.
 */
public final class Frames {
    /** Every opaque has this many digits, so that one can be written over another in the JSON form too. */
    static final int OPAQUE_DIGITS = 10;

    static final int OPAQUE_MIN = 1_000_000_000;

    /**
     * From this size on a body goes to the socket from where it lies. Copies for three hundred connections at once would
     * keep the generator from its clock for a tenth of a second, which would count as a wait for the server.
     */
    private static final int SHARED_BODY_BYTES = 64 << 10;

    /** One frame: the part that is copied each time, where the opaque stands in that, and the rest, which may be empty. */
    private static final class Template {
        private final byte[] copied;
        private final int opaqueAt;
        private final ByteBuffer shared;

        Template(HeaderForm form, OutgoingRequest request) {
            ByteBuf frame = RequestEncoder.encode(UnpooledByteBufAllocator.DEFAULT, form, request, OPAQUE_MIN);
            int bodyBytes = request.body().length();
            shared = ByteBuffer.allocateDirect(bodyBytes < SHARED_BODY_BYTES ? 0 : bodyBytes);
            copied = new byte[frame.readableBytes() - shared.capacity()];
            frame.readBytes(copied).readBytes(shared.duplicate()).release();
            opaqueAt = opaqueAt(form, copied);
        }
    }

    private final HeaderForm form;
    private final List<Template> templates;

    private Frames(HeaderForm form, List<Template> templates) {
        this.form = form;
        this.templates = templates;
    }

    /** @param requests at least one */
    public static Frames of(HeaderForm form, List<OutgoingRequest> requests) {
        if (requests.isEmpty()) {
            throw new IllegalArgumentException("nothing to send");
        }
        return new Frames(
                form,
                requests.stream().map(request -> new Template(form, request)).toList());
    }

    /** Encodes one request with a JSON header. */
    public static Frames of(OutgoingRequest request) {
        return of(HeaderForm.JSON, List.of(request));
    }

    private static int opaqueAt(HeaderForm form, byte[] frame) {
        if (form == HeaderForm.BINARY) {
            return Header.PREFIX_BYTES + Header.BINARY_OPAQUE_AT;
        }
        // bytes to characters one to one, so that the index is that of the bytes
        String text = new String(frame, StandardCharsets.ISO_8859_1);
        return text.indexOf(Header.OPAQUE_FIELD) + Header.OPAQUE_FIELD.length();
    }

    /** For so many connections; each begins elsewhere. */
    public List<RequestSource> sources(int connections) {
        return IntStream.range(0, connections)
                .<RequestSource>mapToObj(i -> new Cycle((int) ((long) i * templates.size() / connections)))
                .toList();
    }

    private final class Cycle implements RequestSource {
        private int next;

        Cycle(int first) {
            next = first;
        }

        @Override
        public ByteBuf next(int count, int opaque, ByteBufAllocator allocator) {
            ByteBuf out = allocator.ioBuffer(count * templates.get(next).copied.length);
            for (int i = 0; i < count; i++) {
                Template template = templates.get(next);
                next = next + 1 == templates.size() ? 0 : next + 1;
                copy(template, opaque, out);
                if (template.shared.hasRemaining()) {
                    out = allocator
                            .compositeDirectBuffer()
                            .addComponents(true, out, Unpooled.wrappedBuffer(template.shared));
                }
            }
            return out;
        }

        private void copy(Template template, int opaque, ByteBuf out) {
            int opaqueAt = out.writerIndex() + template.opaqueAt;
            out.writeBytes(template.copied);
            if (form == HeaderForm.BINARY) {
                out.setInt(opaqueAt, opaque);
                return;
            }
            int rest = opaque;
            for (int at = opaqueAt + OPAQUE_DIGITS - 1; at >= opaqueAt; at--) {
                out.setByte(at, '0' + rest % 10);
                rest /= 10;
            }
        }
    }
}
