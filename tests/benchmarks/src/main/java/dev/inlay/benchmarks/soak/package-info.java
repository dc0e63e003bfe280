/** Whether an application under a steady load stops growing. */
@NullMarked
package dev.inlay.benchmarks.soak;

import org.jspecify.annotations.NullMarked;
