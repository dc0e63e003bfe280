package dev.inlay.sidecar;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.health.Readiness;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Reads the manifests and connects their components, as a start does, but opens no port. For {@code --check}. */
final class ManifestCheck {

    private ManifestCheck() {}

    /** Nothing is running that a change could affect. */
    private static final class NoReload implements ReloadListener {

        @Override
        public void restartNeeded(List<ResourceChange> changes) {}

        @Override
        public void componentFailed(Throwable failure) {}
    }

    /** Returns what would prevent a start: all faults in manifests, or all components that do not become ready. */
    static Mono<List<String>> problems(
            SidecarOptions options, UnaryOperator<@Nullable String> environment, TimeSource time) {
        SidecarParts parts;
        try {
            parts = SidecarParts.assemble(
                    options,
                    new SidecarParts.Context(environment, () -> {}, new NoReload(), null, new Readiness(), time));
        } catch (InvalidManifestException e) {
            return Mono.just(e.faults().stream().map(Fault::toString).toList());
        }
        return parts.runtime()
                .start()
                .onErrorComplete()
                .then(Mono.fromSupplier(() -> parts.runtime().components().stream()
                        .filter(component -> component.problem() != null)
                        .map(component -> component.displayName() + ": " + component.problem())
                        .toList()))
                .delayUntil(problems -> parts.runtime().stop());
    }
}
