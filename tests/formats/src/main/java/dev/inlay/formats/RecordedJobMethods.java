package dev.inlay.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Stands for the job methods of the application that has written the fixtures with tasks. */
public final class RecordedJobMethods {

    private static final JobPolicy ONE_AT_A_TIME =
            new JobPolicy(20, JobPolicy.DEFAULT_BACKOFF, List.of(), null, 1, null, 0);

    private RecordedJobMethods() {}

    /** Returns a list that gets the method, the data and the stored context of each call. */
    public static List<String> addTo(ManagedRuntime runtime) {
        List<String> calls = new CopyOnWriteArrayList<>();
        for (String name : List.of("Mailer.send", "Mailer.print", "Mailer.fax", "invoice-*")) {
            boolean isDurable = !name.endsWith("*");
            runtime.client(JobRegistry.class)
                    .add(new JobDefinition(
                            name,
                            isDurable ? List.of() : List.of(name),
                            isDurable,
                            Duration.ZERO,
                            ONE_AT_A_TIME,
                            new Recorder(name, calls),
                            (job, data) -> new Object[] {new String(data, UTF_8)}));
        }
        return calls;
    }

    private record Recorder(String method, List<String> calls) implements MethodInvoker {
        @Override
        public int capacity() {
            return 1;
        }

        @Override
        public <T> Mono<T> admit(int priority, Mono<T> work) {
            return work;
        }

        @Override
        public Mono<Void> invoke(Invocation call, @Nullable Object... arguments) {
            return Mono.fromRunnable(() -> calls.add(method + " " + arguments[0] + " " + call.context()));
        }
    }
}
