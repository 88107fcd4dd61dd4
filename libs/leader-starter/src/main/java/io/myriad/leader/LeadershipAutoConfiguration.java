package io.myriad.leader;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Import;

import io.myriad.control.election.Leadership;

/** Applies {@link LeadershipConfiguration} to every application that has a {@link Leadership} bean. */
@AutoConfiguration
@ConditionalOnBean(Leadership.class)
@Import(LeadershipConfiguration.class)
public class LeadershipAutoConfiguration {}
