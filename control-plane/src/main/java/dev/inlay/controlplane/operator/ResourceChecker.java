package dev.inlay.controlplane.operator;

import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Validates existing, new and changed resources, and records events for invalid ones. Thread-safe. */
final class ResourceChecker {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator.handlers");

    /** A secret that was applied together with the resource exists after this time. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final ResourceCache resources;
    private final ResourceValidator validator;
    private final EventRecorder events;
    private final TimeSource time;

    ResourceChecker(ResourceCache resources, ResourceValidator validator, EventRecorder events, TimeSource time) {
        this.resources = resources;
        this.validator = validator;
        this.events = events;
        this.time = time;
    }

    /** Starts to check, until the result is disposed. */
    Disposable start() {
        Disposable.Composite all = Disposables.composite();
        for (ServedKind kind : ServedKind.values()) {
            all.add(resources.addListener(kind, new ResourceCache.Listener() {
                @Override
                public void created(GenericKubernetesResource resource) {
                    scheduleCheck(kind, resource, all);
                }

                @Override
                public void updated(GenericKubernetesResource before, GenericKubernetesResource after) {
                    if (!before.getAdditionalProperties().equals(after.getAdditionalProperties())) {
                        scheduleCheck(kind, after, all);
                    }
                }

                @Override
                public void deleted(GenericKubernetesResource resource) {}
            }));
            resources.all(kind).forEach(resource -> scheduleCheck(kind, resource, all));
        }
        return all;
    }

    private void scheduleCheck(ServedKind kind, GenericKubernetesResource resource, Disposable.Composite all) {
        Disposable.Swap check = Disposables.swap();
        all.add(check);
        check.update(Mono.delay(DELAY, time.scheduler())
                .publishOn(Schedulers.boundedElastic())
                .doFinally(signal -> all.remove(check))
                .subscribe(
                        now -> check(kind, resource),
                        error -> LOG.warn(
                                "{} '{}' cannot be validated: {}",
                                kind.title(),
                                resource.getMetadata().getName(),
                                error.getMessage())));
    }

    private void check(ServedKind kind, GenericKubernetesResource checked) {
        GenericKubernetesResource now = resources.get(
                kind,
                checked.getMetadata().getNamespace(),
                checked.getMetadata().getName());
        if (now == null
                || !now.getMetadata()
                        .getResourceVersion()
                        .equals(checked.getMetadata().getResourceVersion())) {
            // It was deleted or changed again. A change triggers another check.
            return;
        }
        List<String> errors = validator.validate(kind, now);
        errors.forEach(fault -> LOG.warn(
                "{} '{}' of namespace '{}': {}",
                kind.title(),
                now.getMetadata().getName(),
                now.getMetadata().getNamespace(),
                fault));
        events.recordWarnings(now, "InvalidResource", errors);
    }
}
