package io.myriad.maven;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.inject.Inject;
import javax.inject.Named;
import javax.inject.Singleton;

import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.internal.GoalTask;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds all modules first, and then runs their tests regardless of the dependencies between them. In Maven's own
 * order, a module waits for the tests of all modules that it depends on.
 *
 * <p>Each module keeps its own JVM, since its tests need their own class path and working directory.
 */
@Named("tests-last")
@Singleton
public final class TestsLastBuilder implements Builder {
    private static final Logger LOG = LoggerFactory.getLogger(TestsLastBuilder.class);
    private static final String SUREFIRE = "org.apache.maven.plugins:maven-surefire-plugin";
    private static final String EXECUTION = "default-test";
    private static final Set<String> TESTING_PHASES = Set.of("test", "package", "verify");
    /** These keep Maven's order, so that a module is published only after its tests have passed. */
    private static final Set<String> PUBLISHING_PHASES = Set.of("install", "deploy");
    /** The property by which a module with long tests gets an early start: the highest value goes first. */
    private static final String PRIORITY = "test.priority";

    private final Builder maven;
    private final LifecycleModuleBuilder moduleBuilder;

    @Inject
    public TestsLastBuilder(@Named("multithreaded") Builder maven, LifecycleModuleBuilder moduleBuilder) {
        this.maven = maven;
        this.moduleBuilder = moduleBuilder;
    }

    @Override
    public void build(MavenSession session, ReactorContext context, ProjectBuildList builds, List<TaskSegment> segments,
            ReactorBuildStatus status) throws ExecutionException, InterruptedException {
        boolean defers = session.getGoals().stream().anyMatch(TESTING_PHASES::contains)
                && session.getGoals().stream().noneMatch(PUBLISHING_PHASES::contains);
        if (!defers) {
            maven.build(session, context, builds, segments, status);
            return;
        }
        List<MavenProject> tested = session.getProjects().stream().filter(module -> tests(module).isPresent())
                .sorted(Comparator.comparingInt(TestsLastBuilder::priority).reversed()).toList();
        tested.forEach(module -> tests(module).ifPresent(execution -> execution.setPhase("none")));
        maven.build(session, context, builds, segments, status);
        if (context.getResult().hasExceptions()) {
            LOG.error("No tests were run, because the build failed.");
            return;
        }

        Instant start = Instant.now();
        runTests(session, context, tested);
        TestSummary summary = new TestSummary(
                tested.stream().flatMap(module -> TestReport.writtenSince(start, module.getArtifactId(),
                        Path.of(module.getBuild().getDirectory(), "surefire-reports")).stream()).toList());
        summary.slowest().forEach(LOG::info);
        summary.failures().forEach(LOG::error);
        // Surefire can check this only per module, and most modules have no matching class.
        String pattern = session.getUserProperties().getProperty("test");
        if (pattern != null && summary.reports().isEmpty()) {
            context.getResult().addException(new MavenExecutionException(
                    "No test matches -Dtest=" + pattern + ". Check the name, the modules and the profile of its tag.",
                    session.getRequest().getPom()));
        }
    }

    /** Tests one module more than Maven has threads, because tests often wait. A failure stops no other module. */
    private void runTests(MavenSession session, ReactorContext context, List<MavenProject> modules)
            throws ExecutionException, InterruptedException {
        TaskSegment goal = new TaskSegment(false, new GoalTask(SUREFIRE + ":test@" + EXECUTION));
        try (ExecutorService pool = Executors.newFixedThreadPool(session.getRequest().getDegreeOfConcurrency() + 1)) {
            List<Future<?>> runs = new ArrayList<>();
            for (MavenProject module : modules) {
                ReactorContext independent = new ReactorContext(context.getResult(), context.getProjectIndex(),
                        context.getOriginalContextClassLoader(),
                        new ReactorBuildStatus(session.getProjectDependencyGraph()));
                MavenSession moduleSession = session.clone();
                runs.add(pool
                        .submit(() -> moduleBuilder.buildProject(moduleSession, session, independent, module, goal)));
            }
            for (Future<?> run : runs) {
                run.get();
            }
        }
    }

    private static Optional<PluginExecution> tests(MavenProject module) {
        return Optional.ofNullable(module.getPlugin(SUREFIRE)).stream()
                .flatMap(plugin -> plugin.getExecutions().stream())
                .filter(execution -> execution.getId().equals(EXECUTION)).findFirst();
    }

    private static int priority(MavenProject module) {
        return Integer.parseInt(module.getProperties().getProperty(PRIORITY, "0"));
    }
}
