package dev.inlay.internal.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the numbers in the JSON that a mapper has written. It uses no parser, because a parser limits their length. */
final class JsonNumbers {

    /** Jackson's default limit, in digits. */
    private static final int READABLE_LENGTH = 1000;

    private JsonNumbers() {}

    /** The longest number, if it is longer than Jackson reads by default; otherwise null. Skips most bytes of a document without one. */
    static @Nullable String overlong(byte[] json) {
        for (int end = READABLE_LENGTH; end < json.length; ) {
            int start = end;
            while (start >= end - READABLE_LENGTH && isPartOfNumber(json[start])) {
                start--;
            }
            if (start < end - READABLE_LENGTH) {
                return in(json).stream()
                        .max(Comparator.comparing(String::length))
                        .filter(number -> number.length() > READABLE_LENGTH)
                        .orElse(null);
            }
            end = start + 1 + READABLE_LENGTH;
        }
        return null;
    }

    /** Whether the documents have equally many numbers, but not the same ones, in whichever order. */
    static boolean haveChanged(byte[] before, byte[] after) {
        List<BigDecimal> one = in(before).stream().map(BigDecimal::new).sorted().toList();
        List<BigDecimal> other =
                in(after).stream().map(BigDecimal::new).sorted().toList();
        return one.size() == other.size()
                && IntStream.range(0, one.size()).anyMatch(i -> one.get(i).compareTo(other.get(i)) != 0);
    }

    private static List<String> in(byte[] json) {
        List<String> numbers = new ArrayList<>();
        int i = 0;
        while (i < json.length) {
            int start = i++;
            if (json[start] == '"') {
                while (i < json.length && json[i] != '"') {
                    i += json[i] == '\\' ? 2 : 1;
                }
                i++;
            } else if (isDigit(json[start]) || (json[start] == '-' && i < json.length && isDigit(json[i]))) {
                while (i < json.length && isPartOfNumber(json[i])) {
                    i++;
                }
                numbers.add(new String(json, start, i - start, StandardCharsets.US_ASCII));
            }
        }
        return numbers;
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    private static boolean isPartOfNumber(byte character) {
        return isDigit(character)
                || character == '.'
                || character == '-'
                || character == '+'
                || character == 'E'
                || character == 'e';
    }
}
