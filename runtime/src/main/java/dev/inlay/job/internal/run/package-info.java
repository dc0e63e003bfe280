/** The job methods of this instance, and their runs. */
@NullMarked
package dev.inlay.job.internal.run;

import org.jspecify.annotations.NullMarked;
