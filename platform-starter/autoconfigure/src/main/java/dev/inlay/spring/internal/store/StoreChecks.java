package dev.inlay.spring.internal.store;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Runs the {@link RenameCheck} and the {@link KeyCheck} at the start, or as soon as a store that was down answers. */
public final class StoreChecks implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(StoreChecks.class);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final ConfigurableApplicationContext context;
    private volatile Disposable lateCheck = Disposables.disposed();
    private volatile boolean running;

    public StoreChecks(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void start() {
        running = true;
        InlayProperties properties = context.getBean(InlayProperties.class);
        InlayRuntime runtime = context.getBean(InlayRuntime.class);
        ActorStore actors = runtime.client(ActorStore.class);
        ComponentHandle<StateStore> handle = actors.find();
        if (handle == null || properties.isolated()) {
            return;
        }
        BooleanSupplier attempt = () -> tryCheck(handle, actors, properties, runtime.app());
        if (!attempt.getAsBoolean() && !context.getBean(StoreChoice.class).use().storesNothing()) {
            // A store that is down does not stop the start.
            lateCheck = Mono.delay(RETRY_INTERVAL, TimeSource.system().detachedScheduler())
                    .publishOn(Schedulers.boundedElastic())
                    .filter(_ -> attempt.getAsBoolean())
                    .repeat()
                    .next()
                    .subscribe(null, this::stopApplication);
        }
    }

    /** False if the store does not answer. */
    private boolean tryCheck(
            ComponentHandle<StateStore> handle, ActorStore actors, InlayProperties properties, AppIdentity app) {
        StateStore store = handle.ifReady();
        Keyring keys = actors.keys().ifKnown();
        if (store == null || keys == null) {
            return false;
        }
        try {
            StoreRecords records = new StoreRecords(store, app);
            new RenameCheck(context).check(records);
            KeyCheck.check(records, keys, properties.encryption());
            return true;
        } catch (DataLocationException refusal) {
            throw refusal;
        } catch (RuntimeException e) {
            LOG.debug("The former app ids and keys of this application are not known yet", e);
            return false;
        }
    }

    private void stopApplication(Throwable refusal) {
        LOG.error("The application stops: {}", refusal.getMessage());
        // Closing the context disposes of the check, which interrupts the thread of the check.
        Thread.ofPlatform().name("inlay-store-checks").daemon(false).start(context::close);
    }

    @Override
    public void stop() {
        running = false;
        lateCheck.dispose();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.COMPONENTS + 1;
    }
}
