package dev.inlay.job;

import dev.inlay.annotation.InternalApi;
import dev.inlay.block.BlockContext;
import dev.inlay.block.BlockInstance;
import dev.inlay.block.BlockManifests;
import dev.inlay.block.BuildingBlock;
import dev.inlay.block.NoSettings;
import dev.inlay.codec.internal.CheckedCodec;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.job.internal.DeclaredJobs;
import dev.inlay.job.internal.control.ContractDocument;
import dev.inlay.job.internal.run.JobRegistry;
import dev.inlay.scheduler.JobHandler;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.telemetry.ComponentObservation;
import dev.inlay.telemetry.ComponentObservation.Metric;
import dev.inlay.telemetry.internal.FailureListener;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Mono;

/** The jobs building block. It has no components: the runtime's scheduler keeps the jobs. */
@InternalApi
public final class JobBlock implements BuildingBlock<NoSettings> {

    public static final ComponentObservation TRIGGER = new ComponentObservation(
            "jobs", "inlay.jobs.trigger", Metric.ofJobs(), "The delivery of a due job to the application.");

    @Override
    public List<ComponentObservation> observations() {
        return List.of(TRIGGER);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(JobClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        JobScheduler scheduler = context.scheduler();
        RawJobClient raw = new DefaultRawJobClient(scheduler);
        JobRegistry handlers = new JobRegistry(scheduler, context.time());
        scheduler.onFailedTrigger(key -> {
            FailureListener.of(context.telemetry()).triggerFailed(key.target() instanceof JobTarget.Actor);
            handlers.retention().triggerFailed();
        });
        DeclaredJobs declared = new DeclaredJobs(scheduler, handlers::formerNames, context.time());
        Contracts contracts = new Contracts(new ContractDocument(scheduler), context.json(), context.time());
        contracts.onHistory(handlers::adoptNames);
        DefaultJobClient typed =
                new DefaultJobClient(raw, scheduler, handlers, contracts, CheckedCodec.ofStored(context.json()));
        KeptEvents events = new KeptEvents();
        BooleanSupplier canDeliver =
                () -> context.application().get() != null || !handlers.isEmpty() || events.areExpected();
        return new Instance(
                scheduler,
                handlers,
                contracts,
                context.time(),
                canDeliver,
                new JobDelivery(context, handlers, declared, events),
                List.of(
                        events,
                        typed,
                        raw,
                        declared,
                        handlers,
                        contracts,
                        new DefaultJobChanges(typed, context.time()),
                        new DefaultJobInspection(handlers, declared),
                        new FailedTriggerClient(scheduler)));
    }

    /** @param canDeliver whether there is anybody to call; otherwise other instances get the jobs */
    private record Instance(
            JobScheduler scheduler,
            JobRegistry registry,
            Contracts contracts,
            TimeSource time,
            BooleanSupplier canDeliver,
            JobHandler delivery,
            List<Object> clients)
            implements BlockInstance<NoSettings> {

        /** A scheduler that is down does not delay a shutdown for the sake of the history. */
        private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

        @Override
        public Mono<Void> startInbound() {
            return Mono.fromRunnable(() -> {
                if (canDeliver.getAsBoolean()) {
                    registry.start();
                    scheduler.startJobs(delivery);
                }
            });
        }

        @Override
        public Mono<Void> stopInbound() {
            return Mono.when(scheduler.stopJobs(), registry.stop()).then(report());
        }

        private Mono<Void> report() {
            return Mono.when(registry.report(), registry.tasks().flushLabels())
                    .timeout(REPORT_TIMEOUT, Mono.empty(), time.uncontrolled().scheduler());
        }

        @Override
        public Mono<Void> reset() {
            return registry.reset();
        }

        @Override
        public Mono<Void> close() {
            return registry.close().doFirst(contracts::close);
        }

        @Override
        public Mono<Void> drainInbound() {
            return stopInbound().doFirst(registry::beginShutdown);
        }

        /** The runs that the shutdown has stopped must not look lost. */
        @Override
        public Mono<Void> endInbound() {
            return report();
        }
    }
}
