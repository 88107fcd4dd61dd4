/** A simulated storage driver: provisions and deletes volumes that hold no data. */
@NullMarked
package io.myriad.controller.simulatedstorage;

import org.jspecify.annotations.NullMarked;
