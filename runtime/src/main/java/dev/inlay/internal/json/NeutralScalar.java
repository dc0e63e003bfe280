package dev.inlay.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/** How {@link CodecVariants.Variant#NEUTRAL} converts a time or a number, whichever format or serializer the application has chosen for it. */
public record NeutralScalar<T>(Class<T> type, Function<T, String> writer, Function<String, T> reader) {

    public static final List<NeutralScalar<?>> ALL = List.of(
            of(Instant.class, Instant::parse),
            of(LocalDate.class, LocalDate::parse),
            of(LocalTime.class, LocalTime::parse),
            of(LocalDateTime.class, LocalDateTime::parse),
            of(OffsetTime.class, OffsetTime::parse),
            of(OffsetDateTime.class, OffsetDateTime::parse),
            of(ZonedDateTime.class, ZonedDateTime::parse),
            of(YearMonth.class, YearMonth::parse),
            of(MonthDay.class, MonthDay::parse),
            of(Duration.class, Duration::parse),
            of(Period.class, Period::parse),
            ofMillis(Date.class, Date::new),
            ofMillis(java.sql.Date.class, java.sql.Date::new),
            ofMillis(Time.class, Time::new),
            new NeutralScalar<>(
                    Timestamp.class, time -> time.toInstant().toString(), text -> Timestamp.from(Instant.parse(text))),
            new NeutralScalar<>(BigDecimal.class, MarkedDecimals::write, BigDecimal::new),
            of(BigInteger.class, BigInteger::new),
            of(Long.class, Long::valueOf),
            of(long.class, Long::valueOf),
            of(Double.class, Double::valueOf),
            of(double.class, Double::valueOf),
            of(Float.class, Float::valueOf),
            of(float.class, Float::valueOf));

    private static <T> NeutralScalar<T> of(Class<T> type, Function<String, T> reader) {
        return new NeutralScalar<>(type, Object::toString, reader);
    }

    @SuppressWarnings("JavaUtilDate") // The application has chosen the type.
    private static <T extends Date> NeutralScalar<T> ofMillis(Class<T> type, LongFunction<T> creator) {
        return new NeutralScalar<>(
                type,
                date -> Instant.ofEpochMilli(date.getTime()).toString(),
                text -> creator.apply(Instant.parse(text).toEpochMilli()));
    }

    /** Whether the text of this value is a number of JSON, unlike that of a time or of {@code NaN}. */
    public static boolean isNumber(Object value, String text) {
        return value instanceof Number && Character.isDigit(text.charAt(text.length() - 1));
    }
}
