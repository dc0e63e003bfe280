package dev.inlay.internal.identity;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The little of DER (X.690) that certificates, signing requests and the older formats of keys need, for which the JDK has no API. */
public final class Der {

    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int SEQUENCE = 0x30;

    /** Whose meaning depends on where it stands. */
    public static final int FIRST_OPTION = 0xa0;

    private static final int LONG_LENGTH = 0x80;
    private static final int MAX_LENGTH_BYTES = 3;

    private Der() {}

    /** An element that contains other elements or a value. */
    public record Element(int tag, byte[] content) {}

    public static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    public static byte[] encode(int tag, byte[]... contents) {
        int length = Arrays.stream(contents).mapToInt(content -> content.length).sum();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(length + 5);
        bytes.write(tag);
        if (length < LONG_LENGTH) {
            bytes.write(length);
        } else {
            int lengthBytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + Byte.SIZE - 1) / Byte.SIZE;
            bytes.write(LONG_LENGTH | lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                bytes.write(length >> (i * Byte.SIZE));
            }
        }
        for (byte[] content : contents) {
            bytes.writeBytes(content);
        }
        return bytes.toByteArray();
    }

    /** @throws IllegalArgumentException if an element is incomplete */
    public static List<Element> decode(byte[] bytes) {
        List<Element> elements = new ArrayList<>();
        int position = 0;
        while (position < bytes.length) {
            int start = position + 2;
            int length = start > bytes.length ? -1 : bytes[position + 1] & 0xff;
            if (length >= LONG_LENGTH) {
                int lengthBytes = length - LONG_LENGTH;
                length = lengthBytes > MAX_LENGTH_BYTES || start + lengthBytes > bytes.length ? -1 : 0;
                for (int i = 0; i < lengthBytes && length >= 0; i++) {
                    length = length << Byte.SIZE | bytes[start + i] & 0xff;
                }
                start += lengthBytes;
            }
            if (length < 0 || start + length > bytes.length) {
                throw new IllegalArgumentException("it is incomplete");
            }
            elements.add(new Element(bytes[position] & 0xff, Arrays.copyOfRange(bytes, start, start + length)));
            position = start + length;
        }
        return elements;
    }
}
