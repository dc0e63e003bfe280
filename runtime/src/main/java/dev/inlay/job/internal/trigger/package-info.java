/** What the scheduler knows of a job: its key, its times and its progress. */
@NullMarked
package dev.inlay.job.internal.trigger;

import org.jspecify.annotations.NullMarked;
