/** An operator that gives each Deployment a PodDisruptionBudget. */
@NullMarked
package com.example.budgets;

import org.jspecify.annotations.NullMarked;
