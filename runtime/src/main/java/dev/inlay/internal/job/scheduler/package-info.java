/** The schedulers that run in an instance, alone or in a cluster, and the move of jobs from one to another. */
@NullMarked
package dev.inlay.internal.job.scheduler;

import org.jspecify.annotations.NullMarked;
