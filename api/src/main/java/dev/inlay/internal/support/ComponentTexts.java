package dev.inlay.internal.support;

import java.util.Locale;
import java.util.regex.Pattern;

/** The types, versions and keys in the manifests of components. */
public final class ComponentTexts {

    private static final String FIRST_VERSION = "v1";
    private static final Pattern AES_KEY = Pattern.compile("\\p{XDigit}{32}|\\p{XDigit}{48}|\\p{XDigit}{64}");

    private ComponentTexts() {}

    /** The first part of a type, in lower case: {@code state} of {@code state.redis}. */
    public static String category(String type) {
        int dot = type.indexOf('.');
        return lower(dot < 0 ? type : type.substring(0, dot));
    }

    public static String canonical(String version) {
        String lower = lower(version);
        return lower.isEmpty() || lower.equals("v0") ? FIRST_VERSION : lower;
    }

    /** Whether a text has 32, 48 or 64 hexadecimal digits, apart from white space around them. */
    public static boolean isAesKey(String text) {
        return AES_KEY.matcher(text.strip()).matches();
    }

    public static String lower(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
