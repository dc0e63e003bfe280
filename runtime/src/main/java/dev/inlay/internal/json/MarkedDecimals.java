package dev.inlay.internal.json;

import java.math.BigDecimal;

/** Tells a {@code BigDecimal} from a {@code Double} where no type is declared: {@code 19.90E0} is a JSON number, and no double is written so. */
public final class MarkedDecimals {

    /** Bounds the zeros that a tiny number gets. */
    private static final int MAX_SCALE = 500;

    /** A double keeps this many digits of any number. */
    private static final int DIGITS_OF_DOUBLE = 15;

    private MarkedDecimals() {}

    public static String write(BigDecimal number) {
        return number.scale() < 0 || number.scale() > MAX_SCALE ? number.toString() : number.toPlainString() + "E0";
    }

    public static boolean isMarked(String number) {
        return number.endsWith("E0") || number.contains("E+");
    }

    /** As {@link #fitsDouble(BigDecimal)}, for a number of JSON. */
    public static boolean fitsDouble(String number) {
        boolean isShort = number.length() <= DIGITS_OF_DOUBLE && number.indexOf('e') < 0 && number.indexOf('E') < 0;
        try {
            return isShort || fitsDouble(new BigDecimal(number));
        } catch (NumberFormatException hugeExponent) {
            // No decimal holds it either.
            return true;
        }
    }

    /** Whether a reader that takes the number for a double has all its digits. */
    static boolean fitsDouble(BigDecimal number) {
        double nearest = number.doubleValue();
        return Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(number) == 0;
    }
}
