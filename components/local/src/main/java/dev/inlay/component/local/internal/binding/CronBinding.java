package dev.inlay.component.local.internal.binding;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Sends an event without data at the times of a schedule. Nothing is stored: a time at which nobody reads has no event. */
final class CronBinding implements InputBinding {

    /** Handlers overlap, as in Dapr, but those of an application that hangs must not pile up. */
    static final int MAX_RUNNING = 32;

    /** Delays do not follow the clock when it is set, or when the machine sleeps. */
    private static final Duration CLOCK_CHECK = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(CronBinding.class);
    private static final Pattern WITH_ZONE = Pattern.compile("((?:CRON_)?TZ=\\S*\\s+)?(.*)", Pattern.DOTALL);

    /** How Go prints a time. */
    private static final DateTimeFormatter READ_TIME = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final String name;
    private final String schedule;
    private final TimeSource time;
    private final ZoneId zone = ZoneId.systemDefault();
    private final Sinks.Empty<Void> closed = Sinks.empty();

    private CronBinding(String name, String schedule, TimeSource time) {
        this.name = name;
        this.schedule = schedule;
        this.time = time;
    }

    static Component of(ComponentContext context) {
        String text = context.metadata().get("schedule");
        CronBinding binding = new CronBinding(context.name(), asScheduleOfJob(text), context.time());
        try {
            if (binding.isPeriod() && binding.period().toMillis() < 1) {
                throw new IllegalArgumentException("the period is too short (expected: at least 1ms)");
            }
            binding.timesFrom(context.time().now());
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException("invalid schedule format '" + text + "': " + e.getMessage());
        }
        return binding;
    }

    /** Unlike a job, a binding may leave out the seconds. */
    private static String asScheduleOfJob(String text) {
        Matcher parts = WITH_ZONE.matcher(text.strip());
        if (!parts.matches()) {
            return text;
        }
        String expression = parts.group(2);
        if (expression.startsWith("@every")) {
            return expression;
        }
        boolean hasSeconds = expression.split("\\s+", -1).length != 5;
        return Objects.toString(parts.group(1), "") + (hasSeconds ? "" : "0 ") + expression;
    }

    private boolean isPeriod() {
        return schedule.startsWith("@every");
    }

    private Duration period() {
        return Durations.parse(schedule.substring("@every".length()).strip());
    }

    private TriggerTimes timesFrom(Instant start) {
        return TriggerTimes.of(schedule, null, null, null, start, zone);
    }

    @Override
    public boolean redelivers() {
        return false;
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        return Flux.defer(this::ticks)
                .takeUntilOther(stop)
                .onBackpressureDrop(tick -> LOG.warn(
                        "binding {} leaves out an event, because the application is still handling {} earlier ones",
                        name,
                        MAX_RUNNING))
                // The runtime reports the failures of handlers.
                .flatMap(tick -> Mono.defer(() -> handler.handle(event())).onErrorComplete(), MAX_RUNNING)
                .takeUntilOther(closed.asMono())
                .then();
    }

    private Flux<Instant> ticks() {
        Instant start = time.now();
        long startNanos = time.nanoTime();
        // A period is elapsed time, whatever the clock shows.
        Supplier<Instant> clock = isPeriod() ? () -> start.plus(time.since(startNanos)) : time::now;
        TriggerTimes times = timesFrom(start);
        AtomicReference<@Nullable Instant> next = new AtomicReference<>(times.first());
        return Mono.defer(() -> {
                    Instant due = next.get();
                    if (due == null) {
                        return Mono.<Instant>never();
                    }
                    return Mono.delay(delay(clock.get(), due), time.scheduler())
                            .map(elapsed -> clock.get())
                            .filter(now -> !now.isBefore(due))
                            .doOnNext(now -> next.set(times.nextAfter(due, 0, now)));
                })
                .repeat();
    }

    private Duration delay(Instant now, Instant due) {
        Duration left = Duration.ofNanos(Math.max(0, Durations.nanosUntil(now, due)));
        // A test that moves the time by a year would have to run every check.
        boolean isVirtual = !time.uncontrolled().equals(time);
        return isVirtual || left.compareTo(CLOCK_CHECK) < 0 ? left : CLOCK_CHECK;
    }

    private BindingEvent event() {
        return new BindingEvent(
                new byte[0], Map.of("timeZone", zone.getId(), "readTimeUTC", READ_TIME.format(time.now())));
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(closed::tryEmitEmpty);
    }
}
