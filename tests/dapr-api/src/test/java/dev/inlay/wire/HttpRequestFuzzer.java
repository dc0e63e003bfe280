package dev.inlay.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Generates HTTP requests from valid parts with random errors. */
final class HttpRequestFuzzer {

    private static final List<String> METHODS = List.of(
            "GET",
            "POST",
            "PUT",
            "DELETE",
            "HEAD",
            "OPTIONS",
            "PATCH",
            "CONNECT",
            "TRACE",
            "get",
            "F\u00e9O",
            "",
            "GET GET");
    private static final List<String> PATHS = List.of(
            "/v1.0/state/memory",
            "/v1.0/state/memory/k",
            "/v1.0/state/lite/k",
            "/v1.0/state/memory/bulk",
            "/v1.0/state/lite/transaction",
            "/v1.0-alpha1/state/memory/query",
            "/v1.0/secrets/s/k",
            "/v1.0/secrets/s/bulk",
            "/v1.0/metadata",
            "/v1.0/metadata/k",
            "/v1.0/healthz",
            "/v1.0/healthz/outbound",
            "/v1.0/invoke/app/method/m",
            "/v1.0/invoke/ghost/method/m",
            "/v1.0/publish/p/t",
            "/v1.0/bindings/b",
            "/v1.0/configuration/c",
            "/v1.0-alpha1/lock/l",
            "/v1.0/actors/T/1/state",
            "/v1.0/jobs/j",
            "/v1.0/workflows/w/i/pause",
            "/v1.0-alpha2/conversation/c/converse",
            "/",
            "*",
            "http://h/v1.0/healthz",
            "//",
            "");
    /** Texts that are inserted at random positions of a path. */
    private static final List<String> PATH_PARTS = List.of(
            "%",
            "%2F",
            "%2e%2e",
            "/..",
            "/.",
            "//",
            "||",
            "%00",
            "%zz",
            "?",
            "#",
            "&metadata.x=y",
            "?metadata.ttlInSeconds=x",
            "+",
            "\u0001",
            "\u00ff",
            "{",
            "\"",
            "/method/",
            ";",
            "?consistency=strong",
            "?appid=",
            "[",
            "\t",
            "a".repeat(300));

    private static final List<String> HEADERS = List.of(
            "content-type: application/json",
            "dapr-app-id: app",
            "dapr-app-id: ghost",
            "dapr-app-id:",
            "authorization: Basic x",
            "authorization: Basic ZGFwci1hcHAtaWQ6YXBw",
            "if-match: 1",
            "expect: 100-continue",
            "connection: upgrade",
            "upgrade: h2c",
            "http2-settings: AAMAAABkAAQAAP__",
            "transfer-encoding: gzip",
            "transfer-encoding: chunked, chunked",
            "content-length: -1",
            "content-length: 99999999999999999999",
            "content-length: 5, 6",
            ": empty",
            "no colon",
            "x-\u00e9: 1",
            "x: \u0000",
            " folded",
            "te: trailers",
            "host: other",
            "x-long: " + "y".repeat(3000),
            "accept: text/event-stream",
            "traceparent: 00-zz-zz-zz");

    /** Matches headers that make the end of the request ambiguous. */
    private static final Pattern AMBIGUOUS_LENGTH =
            Pattern.compile("length|encoding|upgrade|expect|colon|folded|empty|\\x00");

    private static final List<String> BODIES = List.of(
            "[{\"key\":\"k\",\"value\":{\"a\":[1,2.5e3,null,true]},\"metadata\":{\"ttlInSeconds\":\"1\"}}]",
            "{\"keys\":[\"k\",\"l\"],\"parallelism\":3,\"metadata\":{\"a\":\"b\"}}",
            "{\"operations\":[{\"operation\":\"upsert\",\"request\":{\"key\":\"k\",\"value\":1,\"etag\":\"1\"}},"
                    + "{\"operation\":\"delete\",\"request\":{\"key\":\"l\"}}]}",
            "{\"filter\":{\"OR\":[{\"EQ\":{\"a\":1}},{\"IN\":{\"b\":[1,2]}}]},\"sort\":[{\"key\":\"a\"}],\"page\":{\"limit\":1}}",
            "{\"operation\":\"create\",\"data\":{}}",
            "{\"resourceId\":\"r\",\"lockOwner\":\"o\",\"expiryInSeconds\":5}",
            "{\"schedule\":\"@every 1s\"}",
            "[]",
            "{}",
            "null",
            "",
            "[".repeat(5000),
            "{\"a\":".repeat(2000),
            "1e999999",
            "\ufeff[]");

    /**
     * One or more pipelined requests.
     *
     * @param complete whether the server can detect the end of the last request, which asks to close the connection
     */
    record Request(byte[] bytes, boolean complete) {}

    private final Random random;
    private boolean complete = true;

    HttpRequestFuzzer(Random random) {
        this.random = random;
    }

    Request next() {
        StringBuilder request = new StringBuilder();
        int requests = random.nextInt(8) == 0 ? 3 : 1;
        for (int i = 1; i <= requests; i++) {
            append(request, i == requests);
        }
        byte[] bytes = request.toString().getBytes(StandardCharsets.ISO_8859_1);
        return random.nextInt(6) == 0 ? new Request(corrupt(bytes), false) : new Request(bytes, complete);
    }

    private void append(StringBuilder request, boolean last) {
        StringBuilder path = new StringBuilder(pick(PATHS));
        while (random.nextInt(3) == 0) {
            path.insert(random.nextInt(path.length() + 1), pick(PATH_PARTS));
        }
        request.append(random.nextInt(3) == 0 ? pick(METHODS) : pick(METHODS.subList(0, 4)))
                .append(' ')
                .append(path)
                .append(random.nextInt(40) == 0 ? " HTTP/9.9" : " HTTP/1.1")
                .append("\r\n");
        request.append("Host: x\r\n");
        while (random.nextInt(3) == 0) {
            String header = pick(HEADERS);
            request.append(header).append("\r\n");
            complete &= !AMBIGUOUS_LENGTH.matcher(header).find();
        }
        if (last) {
            request.append("Connection: close\r\n");
        }
        appendBody(request, randomBody());
    }

    private void appendBody(StringBuilder request, String body) {
        switch (random.nextInt(4)) {
            case 0 -> request.append("\r\n");
            case 1 ->
                request.append("Transfer-Encoding: chunked\r\n\r\n")
                        .append(body.isEmpty() ? "" : Integer.toHexString(body.length()) + "\r\n" + body + "\r\n")
                        .append(hasError(10) ? "zz\r\n" : "0\r\n\r\n");
            default ->
                request.append("Content-Length: ")
                        .append(body.length() + (hasError(20) ? 7 : 0))
                        .append("\r\n\r\n")
                        .append(body);
        }
    }

    /** Returns true in one of {@code frequency} cases. The request is then no longer complete. */
    private boolean hasError(int frequency) {
        boolean hasError = random.nextInt(frequency) == 0;
        complete &= !hasError;
        return hasError;
    }

    private String randomBody() {
        StringBuilder body = new StringBuilder(pick(BODIES));
        while (random.nextInt(3) == 0 && body.length() > 0) {
            int position = random.nextInt(body.length());
            switch (random.nextInt(4)) {
                case 0 -> body.deleteCharAt(position);
                case 1 -> body.insert(position, (char) random.nextInt(256));
                case 2 -> body.setCharAt(position, "[]{}\":,0-\\u".charAt(random.nextInt(11)));
                default -> body.append(body, 0, position);
            }
        }
        return body.toString().replace('\ufeff', '\u00ef');
    }

    private byte[] corrupt(byte[] bytes) {
        byte[] corrupted = bytes.clone();
        for (int i = random.nextInt(5); i >= 0; i--) {
            corrupted[random.nextInt(corrupted.length)] = (byte) random.nextInt(256);
        }
        return random.nextBoolean() ? corrupted : Arrays.copyOf(corrupted, random.nextInt(corrupted.length) + 1);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
