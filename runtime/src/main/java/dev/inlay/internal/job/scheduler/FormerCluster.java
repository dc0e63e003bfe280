package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.job.model.JobSource;
import reactor.core.publisher.Mono;

/**
 * A cluster whose jobs an instance takes without being a member.
 *
 * @param isInUse whether instances of the application are still members, and may trigger them
 */
public record FormerCluster(SchedulerLocation location, JobSource jobs, Mono<Boolean> isInUse) {}
