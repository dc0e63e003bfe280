package dev.inlay.benchmarks.rig;

import java.nio.charset.StandardCharsets;

/** What the benchmarks send. */
public final class Payloads {

    public static final int SMALL = 1 << 10;
    public static final int LARGE = 64 << 10;

    private static final String ITEM = "{\"name\":\"green tea\",\"price\":350,\"amount\":2},";
    private static final String END = "{}],\"note\":\"\"}";

    private Payloads() {}

    /** Returns an order with many items as JSON of exactly this many bytes. It has a field {@code order} with 12 digits. */
    public static byte[] order(int size) {
        String start = "{\"order\":100000000000,\"items\":[";
        int room = size - start.length() - END.length();
        String note = "x".repeat(room % ITEM.length());
        return utf8(start + ITEM.repeat(room / ITEM.length()) + END.replace("\"\"", "\"" + note + "\""));
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
