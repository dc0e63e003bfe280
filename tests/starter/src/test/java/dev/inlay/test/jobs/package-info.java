@NullMarked
package dev.inlay.test.jobs;

import org.jspecify.annotations.NullMarked;
