/** What a scheduler does for an application beside triggers: pauses, cancellations, rate limits and the history of runs. */
@NullMarked
package dev.inlay.internal.job.control;

import org.jspecify.annotations.NullMarked;
