package dev.inlay.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Headers with case-insensitive names and one or more values each, in the order in which the names were added.
 * Immutable.
 *
 * <p>Stored as arrays with linear search: a message has about a dozen headers, and every message is read and written
 * several times. Hashes of the names keep the search fast for messages with thousands of headers.
 */
public final class MessageHeaders {

    private static final MessageHeaders EMPTY = new MessageHeaders(new String[0], new int[0], lists(0));

    private final String[] names;
    private final int[] hashes;
    private final List<String>[] values;

    private MessageHeaders(String[] names, int[] hashes, List<String>[] values) {
        this.names = names;
        this.hashes = hashes;
        this.values = values;
    }

    /** No headers. */
    public static MessageHeaders empty() {
        return EMPTY;
    }

    /** Creates a builder without headers. */
    public static Builder builder() {
        return new Builder();
    }

    /** Creates headers with one entry. */
    public static MessageHeaders of(String name, String value) {
        return builder().add(name, value).build();
    }

    /** The first value of a header; null if it is absent. */
    public @Nullable String first(String name) {
        int index = indexOf(names, hashes, names.length, name, hash(name));
        return index < 0 ? null : values[index].get(0);
    }

    /** The first value of a header, or a default if the header is missing. */
    public String first(String name, String defaultValue) {
        String value = first(name);
        return value == null ? defaultValue : value;
    }

    /** All values of a header; empty if it is absent. */
    public List<String> all(String name) {
        int index = indexOf(names, hashes, names.length, name, hash(name));
        return index < 0 ? List.of() : values[index];
    }

    /** Whether a header has a value. */
    public boolean contains(String name) {
        return indexOf(names, hashes, names.length, name, hash(name)) >= 0;
    }

    /** Calls the action for every header, with the name as it was first written. */
    public void forEach(BiConsumer<String, List<String>> action) {
        for (int i = 0; i < names.length; i++) {
            action.accept(names[i], values[i]);
        }
    }

    /** A builder that contains these headers. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    @SuppressWarnings("unchecked") // Java has no generic arrays.
    private static List<String>[] lists(int size) {
        return (List<String>[]) new List<?>[size];
    }

    /** {@link Arrays#copyOf} creates such arrays by reflection, which only the C2 compiler makes fast. */
    private static <T> T[] copy(T[] from, int size, T[] to) {
        System.arraycopy(from, 0, to, 0, size);
        return to;
    }

    private static int indexOf(String[] names, int[] hashes, int size, String name, int hash) {
        for (int i = 0; i < size; i++) {
            if (hashes[i] == hash && names[i].equalsIgnoreCase(name)) {
                return i;
            }
        }
        return -1;
    }

    /** A case-insensitive hash. */
    private static int hash(String name) {
        int hash = 0;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            hash = 31 * hash + (c < 128 ? lowerCase(c) : Character.toLowerCase(Character.toUpperCase(c)));
        }
        return hash;
    }

    private static int lowerCase(char ascii) {
        return ascii >= 'A' && ascii <= 'Z' ? ascii + 'a' - 'A' : ascii;
    }

    /** Compares names and values, in any order of the names. */
    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof MessageHeaders headers) || headers.names.length != names.length) {
            return false;
        }
        for (int i = 0; i < names.length; i++) {
            int index = indexOf(headers.names, headers.hashes, names.length, names[i], hashes[i]);
            if (index < 0 || !values[i].equals(headers.values[index])) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int i = 0; i < names.length; i++) {
            hash += hashes[i] ^ values[i].hashCode();
        }
        return hash;
    }

    /** Names only, because values may be secret. */
    @Override
    public String toString() {
        return Arrays.toString(names).toLowerCase(Locale.ROOT);
    }

    /** Builds headers. Not thread-safe. */
    public static final class Builder {

        private static final int USUAL_SIZE = 12;

        private String[] names;
        private int[] hashes;
        private List<String>[] values;
        private int size;

        private Builder() {
            names = new String[USUAL_SIZE];
            hashes = new int[USUAL_SIZE];
            values = lists(USUAL_SIZE);
        }

        private Builder(MessageHeaders start) {
            size = start.names.length;
            int room = Math.max(USUAL_SIZE, size + 4);
            names = copy(start.names, size, new String[room]);
            hashes = Arrays.copyOf(start.hashes, room);
            values = copy(start.values, size, lists(room));
        }

        /** Adds a value. */
        public Builder add(String name, String value) {
            int hash = hash(name);
            int index = indexOf(names, hashes, size, name, hash);
            if (index < 0) {
                append(name, hash, List.of(value));
            } else {
                List<String> more = new ArrayList<>(values[index]);
                more.add(value);
                values[index] = List.copyOf(more);
            }
            return this;
        }

        private void append(String name, int hash, List<String> all) {
            if (size == names.length) {
                names = Arrays.copyOf(names, size * 2);
                hashes = Arrays.copyOf(hashes, size * 2);
                values = Arrays.copyOf(values, size * 2);
            }
            names[size] = name;
            values[size] = all;
            hashes[size++] = hash;
        }

        /** Replaces all values of a header. */
        public Builder set(String name, String value) {
            int hash = hash(name);
            remove(name, hash);
            append(name, hash, List.of(value));
            return this;
        }

        /** Removes a header. */
        public Builder remove(String name) {
            remove(name, hash(name));
            return this;
        }

        private void remove(String name, int hash) {
            int index = indexOf(names, hashes, size, name, hash);
            if (index >= 0) {
                size--;
                System.arraycopy(names, index + 1, names, index, size - index);
                System.arraycopy(hashes, index + 1, hashes, index, size - index);
                System.arraycopy(values, index + 1, values, index, size - index);
            }
        }

        /** The headers so far. */
        public MessageHeaders build() {
            return size == 0
                    ? EMPTY
                    : new MessageHeaders(
                            copy(names, size, new String[size]),
                            Arrays.copyOf(hashes, size),
                            copy(values, size, lists(size)));
        }
    }
}
