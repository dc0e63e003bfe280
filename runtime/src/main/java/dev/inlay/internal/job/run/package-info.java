/** The job methods of this instance, and their runs. */
@NullMarked
package dev.inlay.internal.job.run;

import org.jspecify.annotations.NullMarked;
