package dev.inlay.internal.json;

/** Checks text before it is written as UTF-8. */
public final class Unicode {

    private Unicode() {}

    /** Whether the text has no unpaired surrogate. JSON and Java can hold one, but encoders replace it by a question mark. */
    public static boolean isValid(String text) {
        int i = 0;
        while (i < text.length()) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                return false;
            }
            i += Character.charCount(point);
        }
        return true;
    }
}
