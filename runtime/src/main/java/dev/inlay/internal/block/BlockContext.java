package dev.inlay.internal.block;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.MessageFilter;
import dev.inlay.time.TimeSource;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a building block gets from its runtime.
 *
 * @param app the application
 * @param components the components, which may be replaced at runtime
 * @param values resolves the values in resources other than components
 * @param policies the resiliency policies, which may be replaced at runtime
 * @param json converts values to and from JSON
 * @param application calls the application; returns null if it cannot be called
 * @param disabledInitEndpoints endpoints of the application that are not called at the start
 * @param appPipeline the {@code appHttpPipeline} of the Configuration
 * @param network has what calls other applications
 * @param scheduler keeps jobs and reminders
 * @param actors what only actors need
 * @param maxBodySize the maximum size of a buffered body, in bytes
 * @param keys encrypt events and dead letters
 */
public record BlockContext(
        AppIdentity app,
        ComponentLookup components,
        ResourceValueResolver values,
        ResiliencyPolicies policies,
        Telemetry telemetry,
        JsonCodec json,
        TimeSource time,
        Supplier<? extends @Nullable AppChannel> application,
        Set<InitEndpoint> disabledInitEndpoints,
        MessageFilter appPipeline,
        BlockClients network,
        JobScheduler scheduler,
        ActorServices actors,
        int maxBodySize,
        KeySource keys) {}
