/** The results as a table and as a picture. */
@NullMarked
package dev.inlay.benchmarks.table;

import org.jspecify.annotations.NullMarked;
