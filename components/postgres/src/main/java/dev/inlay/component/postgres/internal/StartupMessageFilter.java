package dev.inlay.component.postgres.internal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Removes {@code TimeZone} from the startup message. The driver always sends the zone of the JVM, and a session cannot find out which one
 * the server, the database or the role would have given it.
 */
final class StartupMessageFilter extends FilterOutputStream {

    private static final int PROTOCOL_MAJOR = 3;
    private static final int HEADER_BYTES = 8;
    /** Pairs of name and value, up to that of the zone. */
    private static final Pattern TIME_ZONE =
            Pattern.compile("^((?:[^\\x00]++\\x00[^\\x00]*+\\x00)*?)TimeZone\\x00[^\\x00]*+\\x00");

    private boolean hasStarted;

    StartupMessageFilter(OutputStream socket) {
        super(socket);
    }

    /** The driver writes the message in one piece. A request for TLS may come first, and no record of TLS begins with its length. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (hasStarted || length <= HEADER_BYTES || !isStartup(ByteBuffer.wrap(bytes, offset, length))) {
            out.write(bytes, offset, length);
            return;
        }
        hasStarted = true;
        String parameters =
                new String(bytes, offset + HEADER_BYTES, length - HEADER_BYTES, StandardCharsets.ISO_8859_1);
        byte[] rest = TIME_ZONE.matcher(parameters).replaceFirst("$1").getBytes(StandardCharsets.ISO_8859_1);
        out.write(ByteBuffer.allocate(HEADER_BYTES + rest.length)
                .putInt(HEADER_BYTES + rest.length)
                .put(bytes, offset + Integer.BYTES, Integer.BYTES)
                .put(rest)
                .array());
    }

    private static boolean isStartup(ByteBuffer message) {
        int length = message.remaining();
        return message.getInt() == length && message.getShort() == PROTOCOL_MAJOR;
    }
}
