package dev.inlay.internal.placement;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The hash function BLAKE2b-512 (RFC 7693), of which Dapr's ring uses the first eight bytes. The JDK does not have it, and the
 * libraries that do are several times as large as Inlay.
 */
final class Blake2b {

    private static final int BLOCK = 128;
    private static final int ROUNDS = 12;

    private static final long[] INITIAL = {
        0x6a09e667f3bcc908L, 0xbb67ae8584caa73bL, 0x3c6ef372fe94f82bL, 0xa54ff53a5f1d36f1L,
        0x510e527fade682d1L, 0x9b05688c2b3e6c1fL, 0x1f83d9abfb41bd6bL, 0x5be0cd19137e2179L
    };

    /** A result of 64 bytes, without a key. */
    private static final long PARAMETERS = 0x01010040L;

    /** Which words of the message each round takes, as hexadecimal digits. */
    private static final String[] WORDS = {
        "0123456789abcdef", "ea489fd61c02b753", "b8c052fdae367194", "7931dcbe265a40f8", "905724afe1bc683d",
        "2c6a0b834d75fe19", "c51fed4a0763928b", "db7ec13950f4862a", "6fe9b308c2d714a5", "a2847615fb9e3cd0"
    };

    /** The words that are mixed with each other: first the columns, then the diagonals. */
    private static final int[][] GROUPS = {
        {0, 4, 8, 12}, {1, 5, 9, 13}, {2, 6, 10, 14}, {3, 7, 11, 15},
        {0, 5, 10, 15}, {1, 6, 11, 12}, {2, 7, 8, 13}, {3, 4, 9, 14}
    };

    private static final int[][] ORDER = order();

    private Blake2b() {}

    private static int[][] order() {
        int[][] order = new int[ROUNDS][];
        for (int round = 0; round < ROUNDS; round++) {
            order[round] = WORDS[round % WORDS.length]
                    .chars()
                    .map(digit -> Character.digit(digit, 16))
                    .toArray();
        }
        return order;
    }

    /** The first eight bytes of the hash, as a little-endian number. */
    static long hash(byte[] message) {
        long[] state = INITIAL.clone();
        state[0] ^= PARAMETERS;
        int blocks = Math.max(1, (message.length + BLOCK - 1) / BLOCK);
        ByteBuffer padded = ByteBuffer.allocate(blocks * BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        padded.put(message).rewind();
        long[] words = new long[BLOCK / Long.BYTES];
        for (int block = 1; block <= blocks; block++) {
            for (int i = 0; i < words.length; i++) {
                words[i] = padded.getLong();
            }
            compress(state, words, Math.min(block * BLOCK, message.length), block == blocks);
        }
        return state[0];
    }

    private static void compress(long[] state, long[] words, long length, boolean isLast) {
        long[] mixed = new long[16];
        System.arraycopy(state, 0, mixed, 0, 8);
        System.arraycopy(INITIAL, 0, mixed, 8, 8);
        mixed[12] ^= length;
        if (isLast) {
            mixed[14] = ~mixed[14];
        }
        for (int[] order : ORDER) {
            for (int i = 0; i < GROUPS.length; i++) {
                mix(mixed, GROUPS[i], words[order[2 * i]], words[order[2 * i + 1]]);
            }
        }
        for (int i = 0; i < state.length; i++) {
            state[i] ^= mixed[i] ^ mixed[i + 8];
        }
    }

    private static void mix(long[] mixed, int[] group, long first, long second) {
        long a = mixed[group[0]] + mixed[group[1]] + first;
        long d = Long.rotateRight(mixed[group[3]] ^ a, 32);
        long c = mixed[group[2]] + d;
        long b = Long.rotateRight(mixed[group[1]] ^ c, 24);
        a += b + second;
        d = Long.rotateRight(d ^ a, 16);
        c += d;
        mixed[group[0]] = a;
        mixed[group[1]] = Long.rotateRight(b ^ c, 63);
        mixed[group[2]] = c;
        mixed[group[3]] = d;
    }
}
