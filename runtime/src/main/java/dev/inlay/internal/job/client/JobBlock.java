package dev.inlay.internal.job.client;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.job.control.ContractDocument;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.json.CheckedCodec;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.ComponentObservation.Metric;
import dev.inlay.internal.telemetry.FailureListener;
import dev.inlay.job.JobClient;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Mono;

/** The jobs building block. It has no components: the runtime's scheduler keeps the jobs. */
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
