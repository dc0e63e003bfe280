package dev.inlay.internal.job.model;

import dev.inlay.internal.text.Sha256;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Short hashes of keys and labels. The name of a task and the id of a failed trigger begin with one, so the index of the keys finds them without
 * a further row. A tag begins with the hash of its text's main word, so that {@code 4711} finds {@code Mail for order 4711}. Tags are stored.
 */
public final class SearchTags {

    public static final int LENGTH = 8;

    private static final int WORD_LENGTH = 5;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private SearchTags() {}

    public static String of(String text) {
        return ofMainWord(text) + hash(text, LENGTH - WORD_LENGTH);
    }

    /** The beginning of a tag. The main word is the first of the longest words with a digit, or else the whole text. */
    public static String ofMainWord(String text) {
        String main = WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.chars().anyMatch(Character::isDigit))
                .reduce((first, later) -> later.length() > first.length() ? later : first)
                .orElse(text);
        return hash(main, WORD_LENGTH);
    }

    private static String hash(String text, int length) {
        return Sha256.hex(text.strip().toLowerCase(Locale.ROOT)).substring(0, length);
    }
}
