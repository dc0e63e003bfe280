/** Background tasks and jobs, compared with db-scheduler. */
@NullMarked
package dev.inlay.benchmarks.job;

import org.jspecify.annotations.NullMarked;
