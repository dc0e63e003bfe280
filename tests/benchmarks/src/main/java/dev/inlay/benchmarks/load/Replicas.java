package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.DatabaseServer;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The instances of an application, which share a database and all have callers. What the server does in their turn counts for them. */
public final class Replicas implements Entrant {

    /** Ends the name of a work for instances that are separate applications. */
    public static final String SEPARATE = ", separate applications";

    private static final String ONE_CALLER = ", one caller on instance ";
    private static final Pattern ALONE = Pattern.compile("(.*)" + ONE_CALLER + "(\\d)");
    private static final Duration LATENCY = Duration.ofMillis(1);

    private final DatabaseServer database;
    private final MeasuredProcess server;
    private final List<Driver> drivers = new ArrayList<>();
    private final LongAdder requests = new LongAdder();

    /** Starts one instance. */
    public interface Application {
        Driver start(Rig rig, String jdbcUrl, int instances) throws IOException;
    }

    public Replicas(Rig rig, DatabaseServer database, int instances, Application application) throws IOException {
        this(rig, database, instances, false, application);
    }

    /** @param areSeparate whether each instance has a database of its own, and so exchanges nothing with the others */
    public Replicas(Rig rig, DatabaseServer database, int instances, boolean areSeparate, Application application)
            throws IOException {
        this.database = database;
        this.server = database.processes();
        TcpProxy network = rig.own(database.withLatency(LATENCY, requests::increment));
        String url = "";
        while (drivers.size() < instances) {
            if (drivers.isEmpty() || areSeparate) {
                url = database.newDatabase("orders").replace(":" + database.port() + "/", ":" + network.port() + "/");
            }
            drivers.add(application.start(rig, url, instances));
        }
    }

    /** The name of a work when it has one caller, in the instance with this number. The first instance has the number 1. */
    public static String alone(String work, int instance) {
        return work + ONE_CALLER + instance;
    }

    @Override
    public @Nullable Load load(String work) {
        Matcher alone = ALONE.matcher(work);
        if (alone.matches()) {
            return drivers.get(Integer.parseInt(alone.group(2)) - 1).loadOfOneCaller(alone.group(1));
        }
        List<Load> loads = drivers.stream()
                .flatMap(driver -> Stream.ofNullable(driver.load(work.replace(SEPARATE, ""))))
                .toList();
        return loads.isEmpty() ? null : new ConcurrentLoads(loads);
    }

    @Override
    public List<MeasuredProcess> processes() {
        return drivers.stream().flatMap(driver -> driver.processes().stream()).toList();
    }

    @Override
    public List<MeasuredProcess> charged() {
        return Stream.concat(processes().stream(), Stream.of(server)).toList();
    }

    @Override
    public Map<String, Double> counters() throws IOException {
        return Map.of("bytes of WAL", (double) database.walBytes(), "round trips", requests.doubleValue());
    }

    private record ConcurrentLoads(List<Load> loads) implements Load {

        @Override
        public Round run(Duration length) {
            List<Round> rounds = Flux.fromIterable(loads)
                    .flatMap(load -> Mono.fromCallable(() -> load.run(length)).subscribeOn(Schedulers.boundedElastic()))
                    .toStream()
                    .toList();
            return new Round(
                    rounds.stream().mapToLong(Round::calls).sum(),
                    Collections.max(rounds.stream().map(Round::elapsed).toList()));
        }

        /** One instance gets all calls. */
        @Override
        public Duration latency(Duration length, int callsPerSecond) throws IOException {
            return loads.get(0).latency(length, callsPerSecond);
        }
    }
}
