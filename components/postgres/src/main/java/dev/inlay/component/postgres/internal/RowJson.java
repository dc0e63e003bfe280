package dev.inlay.component.postgres.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts rows to the JSON that Dapr makes of them. A value of another type, or one that JSON lacks, becomes a string with its text. */
final class RowJson {

    private static final Pattern NUMBER = Pattern.compile("-?\\d[\\d.e+-]*");
    private static final Pattern CLOCK =
            Pattern.compile("(?<sign>[+-])?(?<hours>\\d+):(?<minutes>\\d\\d):(?<seconds>[\\d.]+)$");
    private static final Pattern CALENDAR = Pattern.compile("([+-]?\\d+) (year|mon|day)");
    private static final Pattern ELEMENT = Pattern.compile("(?s)\"(?<quoted>(?:[^\"\\\\]++|\\\\.)*+)\"|[^{},]++");

    /** The OIDs of each type and of its array are fixed. */
    private static final List<Type> TYPES = List.of(
            new Type(16, 1000, text -> String.valueOf(text.equals("t"))),
            new Type(17, 1001, RowJson::bytes),
            new Type(18, 1002, RowJson::string),
            new Type(19, 1003, RowJson::string),
            new Type(20, 1016, RowJson::number),
            new Type(21, 1005, RowJson::number),
            new Type(23, 1007, RowJson::number),
            new Type(25, 1009, RowJson::string),
            new Type(26, 1028, RowJson::number),
            new Type(114, 199, RowJson::json),
            new Type(650, 651, RowJson::string),
            new Type(700, 1021, RowJson::number),
            new Type(701, 1022, RowJson::number),
            new Type(
                    869,
                    1041,
                    text -> string(text.contains("/") ? text : text + (text.contains(":") ? "/128" : "/32"))),
            new Type(1042, 1014, RowJson::string),
            new Type(1043, 1015, RowJson::string),
            new Type(1082, 1182, text -> instant(text, text + " 00:00:00Z")),
            new Type(1083, 1183, text -> "{\"Microseconds\":" + microseconds(text) + ",\"Valid\":true}"),
            new Type(1114, 1115, text -> instant(text, text + "Z")),
            new Type(1184, 1185, text -> instant(text, text.matches(".*[+-]\\d\\d") ? text + ":00" : text)),
            new Type(1186, 1187, RowJson::interval),
            new Type(1700, 1231, RowJson::number),
            new Type(2950, 2951, RowJson::uuid),
            new Type(3802, 3807, RowJson::json));

    private record Type(int oid, int arrayOid, UnaryOperator<String> toJson) {}

    private RowJson() {}

    /** An array with the values of the columns. */
    static byte[] of(ResultSet row) throws SQLException {
        JdbcDriver driver = JdbcDriver.get();
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            // Statements that are not prepared on the server have results in PostgreSQL's text format.
            String text = row.getString(column);
            json.add(text == null ? "null" : of(driver.columnType(row, column), text));
        }
        return json.toString().getBytes(UTF_8);
    }

    private static String of(int oid, String text) {
        for (Type type : TYPES) {
            if (type.oid() == oid) {
                return type.toJson().apply(text);
            }
            if (type.arrayOid() == oid) {
                return array(text, type);
            }
        }
        return string(text);
    }

    /** Several dimensions become one, as in Dapr. Bounds may precede the first brace. */
    private static String array(String text, Type type) {
        StringJoiner json = new StringJoiner(",", "[", "]");
        Matcher element = ELEMENT.matcher(text).region(text.indexOf('{'), text.length());
        while (element.find()) {
            String quoted = element.group("quoted");
            if (quoted != null) {
                json.add(type.toJson().apply(quoted.replaceAll("(?s)\\\\(.)", "$1")));
            } else {
                json.add(element.group().equals("NULL") ? "null" : type.toJson().apply(element.group()));
            }
        }
        return json.toString();
    }

    private static String string(String text) {
        return new String(JsonText.string(text), UTF_8);
    }

    private static String json(String text) {
        return new String(JsonText.compact(text.getBytes(UTF_8)), UTF_8);
    }

    private static String number(String text) {
        return NUMBER.matcher(text).matches() ? text : string(text);
    }

    private static String bytes(String text) {
        byte[] bytes = text.startsWith("\\x") ? HexFormat.of().parseHex(text, 2, text.length()) : unescaped(text);
        return string(Base64.getEncoder().encodeToString(bytes));
    }

    /** With {@code bytea_output=escape}, a backslash precedes another one, or three octal digits. */
    private static byte[] unescaped(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int index = 0;
        while (index < text.length()) {
            char c = text.charAt(index);
            boolean isOctal = c == '\\' && text.charAt(index + 1) != '\\';
            bytes.write(isOctal ? Integer.parseInt(text, index + 1, index + 4, 8) : c);
            index += isOctal ? 4 : c == '\\' ? 2 : 1;
        }
        return bytes.toByteArray();
    }

    /** Go writes an array of 16 bytes as numbers. */
    private static String uuid(String text) {
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (byte each : HexFormat.of().parseHex(text.replace("-", ""))) {
            json.add(Integer.toString(Byte.toUnsignedInt(each)));
        }
        return json.toString();
    }

    private static String instant(String text, String withOffset) {
        try {
            LocalDateTime utc = OffsetDateTime.parse(withOffset.replace(' ', 'T'))
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toLocalDateTime();
            return string(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(utc) + "Z");
        } catch (DateTimeException infiniteOrAncient) {
            return string(text);
        }
    }

    private static String interval(String text) {
        Map<String, Long> units = new HashMap<>();
        Matcher unit = CALENDAR.matcher(text);
        while (unit.find()) {
            units.put(unit.group(2), Long.valueOf(unit.group(1)));
        }
        // Infinite, or in another IntervalStyle than the default.
        if (!text.matches("([+-]?\\d+ (year|mon|day)s? ?)*([+-]?\\d+:[\\d:.]+)?")) {
            return string(text);
        }
        return "{\"Microseconds\":" + microseconds(text) + ",\"Days\":" + units.getOrDefault("day", 0L) + ",\"Months\":"
                + (units.getOrDefault("year", 0L) * 12 + units.getOrDefault("mon", 0L)) + ",\"Valid\":true}";
    }

    private static long microseconds(String text) {
        Matcher clock = CLOCK.matcher(text);
        if (!clock.find()) {
            return 0;
        }
        long minutes = Long.parseLong(clock.group("hours")) * 60 + Long.parseLong(clock.group("minutes"));
        long amount = minutes * 60_000_000
                + new BigDecimal(clock.group("seconds")).movePointRight(6).longValue();
        return "-".equals(clock.group("sign")) ? -amount : amount;
    }
}
