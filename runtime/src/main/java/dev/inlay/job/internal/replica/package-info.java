/** The replicas of the scheduler that share a database. */
@NullMarked
package dev.inlay.job.internal.replica;

import org.jspecify.annotations.NullMarked;
