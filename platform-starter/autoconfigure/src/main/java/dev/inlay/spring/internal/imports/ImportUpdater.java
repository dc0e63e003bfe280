package dev.inlay.spring.internal.imports;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.configuration.BlockingConfigurationClient;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Sessions;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.configuration.ConfigurationChangedEvent;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.MutablePropertySources;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Applies the changes of an imported configuration store to the Environment, and publishes them. It uses the store of the runtime. */
final class ImportUpdater implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ImportUpdater.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final StoreImport imported;
    private final ConfigurableApplicationContext context;
    private volatile Disposable.@Nullable Composite running;

    private ImportUpdater(StoreImport imported, ConfigurableApplicationContext context) {
        this.imported = imported;
        this.context = context;
    }

    /** @param isIsolated whether a store that is not configured is one in memory, which a test can fill */
    static void register(List<StoreImport> imports, boolean isIsolated, ConfigurableApplicationContext context) {
        for (StoreImport each : imports) {
            if (each.watches()) {
                context.getBeanFactory()
                        .registerSingleton(
                                ImportUpdater.class.getName() + "#" + each.location(),
                                new ImportUpdater(each, context));
            }
        }
        if (isIsolated && !imports.isEmpty()) {
            InlayRuntimeCustomizer inMemory =
                    builder -> imports.forEach(each -> builder.defaultComponent(ComponentManifest.of(
                            each.store(),
                            "configuration.in-memory",
                            "v1",
                            Map.of(),
                            ResourceSource.of("the default of inlay.isolated"))));
            context.getBeanFactory().registerSingleton(ImportUpdater.class.getName() + "#inMemory", inMemory);
        }
    }

    @Override
    public void start() {
        Disposable.Composite work = Disposables.composite();
        running = work;
        // A test slice may have no runtime.
        context.getBeanProvider(InlayRuntime.class).ifUnique(runtime -> {
            BlockingConfigurationClient client =
                    runtime.client(ConfigurationClient.class).blocking();
            try {
                subscribe(client, work);
            } catch (InlayException e) {
                LOG.warn(
                        "The import {} gets no changes until its subscription succeeds: {}. If it needs none, add the option"
                                + " watch=false",
                        imported.location(),
                        ErrorMessages.of(e));
                Mono<Void> attempt = Mono.fromRunnable(() -> subscribe(client, work))
                        .subscribeOn(Schedulers.boundedElastic())
                        .then(Mono.never());
                work.add(Sessions.keepOpen(attempt, FIRST_PAUSE, MAX_PAUSE, TimeSource.system())
                        .subscribe());
            }
        });
    }

    private void subscribe(BlockingConfigurationClient client, Disposable.Composite work) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        Disposable subscription = client.subscribe(
                imported.store(),
                imported.keys(),
                imported.metadata(),
                items -> update(items, isFirst.getAndSet(false)))::close;
        if (!work.add(subscription)) {
            subscription.dispose();
        }
    }

    /** @param areAll whether these are all items, as at the start of a subscription: the store may have changed since the import */
    private void update(Map<String, ConfigurationItem> items, boolean areAll) {
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        if (!(sources.get(imported.location()) instanceof ImportedProperties source)) {
            return;
        }
        Map<String, Object> before = source.getSource();
        Map<String, Object> after = new HashMap<>(areAll ? Map.of() : before);
        imported.apply(items, after);
        Set<String> changed = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .collect(Collectors.toSet());
        if (changed.isEmpty()) {
            return;
        }
        sources.replace(imported.location(), new ImportedProperties(imported, after));
        try {
            context.publishEvent(new ConfigurationChangedEvent(context, imported.store(), changed));
        } catch (RuntimeException e) {
            LOG.error("A listener of the changes in the configuration store {} has failed", imported.store(), e);
        }
    }

    @Override
    public void stop() {
        Disposable work = running;
        running = null;
        if (work != null) {
            work.dispose();
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    /** After the application's own beans, so that they get events only while they are running, and before the web server. */
    @Override
    public int getPhase() {
        return SmartLifecycle.DEFAULT_PHASE / 2;
    }
}
