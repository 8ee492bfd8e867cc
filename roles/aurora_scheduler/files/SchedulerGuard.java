// SPDX-License-Identifier: GPL-3.0-or-later
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
package aurora.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.html.HtmlEscapers;
import com.google.inject.Binding;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Provider;
import com.google.inject.matcher.Matchers;
import com.google.inject.servlet.ServletModule;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.servlet.FilterChain;
import javax.servlet.FilterConfig;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import javax.ws.rs.ForbiddenException;
import javax.ws.rs.GET;
import javax.ws.rs.POST;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.aurora.common.net.http.handlers.AbortHandler;
import org.apache.aurora.common.net.http.handlers.QuitHandler;
import org.apache.aurora.common.net.http.handlers.VarsHandler;
import org.apache.aurora.common.net.http.handlers.VarsJsonHandler;
import org.apache.aurora.common.stats.Stat;
import org.apache.aurora.common.stats.Stats;
import org.apache.aurora.gen.JobConfiguration;
import org.apache.aurora.gen.JobKey;
import org.apache.aurora.gen.JobUpdateDetails;
import org.apache.aurora.gen.Response;
import org.apache.aurora.gen.ResponseCode;
import org.apache.aurora.gen.ScheduledTask;
import org.apache.aurora.gen.TaskConfig;
import org.apache.aurora.gen.TaskQuery;
import org.apache.aurora.gen.apiConstants;
import org.apache.aurora.scheduler.base.Query;
import org.apache.aurora.scheduler.http.AbstractFilter;
import org.apache.aurora.scheduler.http.LogConfig;
import org.apache.aurora.scheduler.http.State;
import org.apache.aurora.scheduler.http.StructDump;
import org.apache.aurora.scheduler.spi.Permissions;
import org.apache.aurora.scheduler.state.StateManager;
import org.apache.aurora.scheduler.storage.Storage;
import org.apache.aurora.scheduler.storage.entities.IJobKey;
import org.apache.aurora.scheduler.storage.entities.ITaskConfig;
import org.apache.aurora.scheduler.thrift.Responses;
import org.apache.aurora.scheduler.thrift.aop.AopModule;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.authz.UnauthenticatedException;
import org.apache.shiro.guice.web.GuiceShiroFilter;
import org.apache.shiro.subject.Subject;
import org.apache.shiro.util.ThreadContext;
import org.apache.shiro.web.filter.mgt.FilterChainResolver;
import org.apache.thrift.TBase;
import org.apache.thrift.TFieldIdEnum;
import org.apache.thrift.meta_data.FieldMetaData;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Closes holes of the upstream scheduler. guard_loader.py loads it. */
public class SchedulerGuard extends ServletModule {
  // The scheduler loads this class while it parses its flags, and then logs them all.
  static {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext) {
      ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new PasswordFilter());
    }
  }

  @Override
  protected void configureServlets() {
    checkCalls();
    requestInjection(new CronRuns());
    if ("closed".equals(System.getenv("AURORA_ADMIN_PAGES"))) {
      closeAdminPages();
    }
    filter("*").through(new BodyReader());
    LoginFilter logins = new LoginFilter();
    filter("*").through(logins);
    hideEnvironment(logins);
    if (LoginFilter.CLOSES_READING && "hidden".equals(System.getenv("AURORA_OTHER_ROLES"))) {
      hideOtherRoles(logins);
    }
    // The role and the audit read this on the page /vars.
    Stats.exportLong("aurora_cluster_guard_loaded").set(1);
  }

  private void checkCalls() {
    Provider<Storage> storage = getProvider(Storage.class);
    AopModule.bindThriftDecorator(binder(), AopModule.THRIFT_IFACE_MATCHER, call -> {
      switch (call.getMethod().getName()) {
        case "createJob":
        case "scheduleCronJob":
        case "replaceCronTemplate":
          return requireOneKey(call);
        case "pruneTasks":
          return pruneOnlyMatches(call, storage.get());
        default:
          return call.proceed();
      }
    });
  }

  private void closeAdminPages() {
    // The handlers themselves refuse, so the spelling of a path does not matter.
    bindInterceptor(
        Matchers.only(QuitHandler.class).or(Matchers.only(AbortHandler.class)).or(Matchers.only(LogConfig.class)),
        Matchers.annotatedWith(POST.class).or(Matchers.annotatedWith(GET.class)),
        call -> { throw new ForbiddenException(); });
    // A harmless GET gets 403 instead of 405, which shows an audit that the pages are closed.
    serve("/quitquitquit", "/abortabortabort", "/logconfig").with(new HttpServlet() {
      @Override
      protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_FORBIDDEN);
      }
    });
  }

  /** The environment, and Java's properties and options, may contain passwords of the operator. */
  private void hideEnvironment(LoginFilter logins) {
    bindInterceptor(Matchers.only(VarsHandler.class).or(Matchers.only(VarsJsonHandler.class)), Matchers.annotatedWith(GET.class), call -> {
      Subject subject = ThreadContext.getSubject();
      if (logins.findShiro() == null || (subject != null && subject.isAuthenticated())) {
        return call.proceed();
      }
      Iterable<Stat<?>> shown = Iterables.filter(
          Stats.getVariables(), stat -> !stat.getName().matches("(?s)(system_env_|jvm_prop_|jvm_input_arguments).*"));
      Object handler = call.getThis() instanceof VarsHandler ? new VarsHandler(() -> shown) : new VarsJsonHandler(() -> shown);
      return call.getMethod().invoke(handler, call.getArguments());
    });
  }

  private void hideOtherRoles(LoginFilter logins) {
    AopModule.bindThriftDecorator(binder(), AopModule.THRIFT_IFACE_MATCHER, call -> {
      Response response = (Response) call.proceed();
      if (logins.findShiro() != null && !Hider.showsAll()) {
        response = response.deepCopy(); // its lists may be views that make new items at each reading
        new Hider().hide(response);
      }
      return response;
    });
    // These pages print tasks without the API. The handlers themselves refuse, so the spelling of a path does not matter.
    bindInterceptor(Matchers.only(StructDump.class).or(Matchers.only(State.class)), Matchers.annotatedWith(GET.class), call -> {
      if (logins.findShiro() != null && !Hider.showsAll()) {
        throw new ForbiddenException();
      }
      return call.proceed();
    });
  }

  /** Permissions are checked against the job's key, but tasks run under their own. */
  private static Object requireOneKey(MethodInvocation call) throws Throwable {
    JobConfiguration job = (JobConfiguration) call.getArguments()[0];
    if (job != null && job.isSetTaskConfig() && !Objects.equals(job.getKey(), job.getTaskConfig().getJob())) {
      return Responses.addMessage(Responses.empty(), ResponseCode.INVALID_REQUEST, "The job and its task must have the same key.");
    }
    return call.proceed();
  }

  /** The scheduler takes an empty set, of tasks or of states, for all of them. */
  private static Object pruneOnlyMatches(MethodInvocation call, Storage storage) throws Exception {
    TaskQuery query = (TaskQuery) call.getArguments()[0];
    if (query.getStatusesSize() == 0) {
      query.setStatuses(apiConstants.TERMINAL_STATES);
    }
    if (!Collections.disjoint(query.getStatuses(), apiConstants.ACTIVE_STATES)) {
      return Responses.addMessage(Responses.empty(), ResponseCode.ERROR, "Only tasks that have ended can be pruned.");
    }
    // Under the write lock, no task can vanish between this look and the scheduler's own.
    return storage.write(stores -> {
      boolean matches = stores.getTaskStore().fetchTasks(Query.arbitrary(query)).iterator().hasNext();
      if (!matches || (query.isSetLimit() && query.getLimit() == 0)) {
        return Responses.ok();
      }
      try {
        return call.proceed();
      } catch (Exception | Error known) {
        throw known;
      } catch (Throwable other) {
        throw new IllegalStateException(other);
      }
    });
  }

  /** Keeps the password for ZooKeeper out of the journal. */
  static class PasswordFilter extends TurboFilter {
    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String message, Object[] values, Throwable error) {
      return message != null && message.startsWith("-zk_digest_credentials:") ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
  }

  /** Takes other roles' executor data and event messages out of one response. It goes by structures, so it covers every call. */
  static class Hider {
    // The clients know these texts (common/hidden.py). The scheduler's UI parses the marker as JSON.
    private static final String MESSAGE = "Hidden from this login";
    private static final String MARKER = "{\"hidden\": \"" + MESSAGE + "\"}";
    // One of these permissions shows a job. A login that can deploy it can read its files anyway.
    private static final Set<String> SHOWING = ImmutableSet.of("getTasksStatus", "createJob", "scheduleCronJob", "startJobUpdate");

    private final Map<JobKey, Boolean> shown = new HashMap<>();

    static boolean showsAll() {
      return SHOWING.stream().anyMatch(call -> SecurityUtils.getSubject().isPermitted(
          Permissions.createUnscopedPermission(Permissions.Domain.THRIFT_AURORA_SCHEDULER_MANAGER, call)));
    }

    private boolean hides(JobKey job) {
      return !shown.computeIfAbsent(job, key -> SHOWING.stream().anyMatch(
          call -> SecurityUtils.getSubject().isPermitted(Permissions.createJobScopedPermission(call, IJobKey.build(key)))));
    }

    void hide(Object value) {
      if (value instanceof TaskConfig) {
        TaskConfig config = (TaskConfig) value;
        if (config.isSetExecutorConfig() && config.getExecutorConfig().isSetData() && hides(config.getJob())) {
          config.getExecutorConfig().setData(MARKER);
        }
      } else if (value instanceof TBase) {
        hideMessages(value);
        hideFields((TBase<?, ?>) value);
      } else if (value instanceof Iterable) {
        ((Iterable<?>) value).forEach(this::hide);
      } else if (value instanceof Map) {
        hide(((Map<?, ?>) value).values());
      }
    }

    @SuppressWarnings({"rawtypes", "unchecked"})
    private void hideFields(TBase structure) {
      for (TFieldIdEnum field : FieldMetaData.getStructMetaDataMap(structure.getClass()).keySet()) {
        if (structure.isSet(field)) {
          hide(structure.getFieldValue(field));
        }
      }
    }

    private void hideMessages(Object structure) {
      if (structure instanceof ScheduledTask) {
        ScheduledTask task = (ScheduledTask) structure;
        if (hides(task.getAssignedTask().getTask().getJob())) {
          task.getTaskEvents().forEach(event -> event.setMessage(replace(event.getMessage())));
        }
      } else if (structure instanceof JobUpdateDetails) {
        JobUpdateDetails update = (JobUpdateDetails) structure;
        if (hides(update.getUpdate().getSummary().getKey().getJob())) {
          update.getUpdateEvents().forEach(event -> event.setMessage(replace(event.getMessage())));
          update.getInstanceEvents().forEach(event -> event.setMessage(replace(event.getMessage())));
        }
      }
    }

    private static String replace(String message) {
      return message == null || message.isEmpty() ? message : MESSAGE;
    }
  }

  /**
   * Reads the rest of a request that was redirected or refused. Otherwise Jetty resets the connection, and a client or proxy
   * that is still sending misses the answer.
   */
  static class BodyReader extends AbstractFilter {
    @Inject
    Injector injector;

    /** On /api, Shiro comes before this filter, so a wrong password never gets here. */
    @Override
    public void init(FilterConfig config) {
      Binding<GuiceShiroFilter> binding = injector.getExistingBinding(Key.get(GuiceShiroFilter.class));
      if (binding == null) {
        return;
      }
      GuiceShiroFilter shiro = binding.getProvider().get();
      FilterChainResolver resolver = shiro.getFilterChainResolver();
      shiro.setFilterChainResolver((request, response, rest) -> {
        FilterChain chain = resolver.getChain(request, response, rest);
        return chain == null ? null : (checked, answer) -> answerAndRead(checked, answer, chain);
      });
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      answerAndRead(request, response, chain);
    }

    private static void answerAndRead(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      chain.doFilter(request, response);
      if (((HttpServletResponse) response).getStatus() >= HttpServletResponse.SC_MULTIPLE_CHOICES) {
        try {
          request.getInputStream().skip(Long.MAX_VALUE);
        } catch (IOException | IllegalStateException ignored) {
          // The client has left, or a page has taken the body as text.
        }
      }
    }
  }

  /** Asks for a login on every path that is not known to be harmless. Upstream asks only for changes through /api. */
  static class LoginFilter extends AbstractFilter {
    static final boolean CLOSES_READING = "closed".equals(System.getenv("AURORA_READING"));
    private static final String TLS_PORT = System.getenv("AURORA_TLS_PORT"); // of the proxy
    // Compared with the path as it was sent, so any other spelling needs a login. closeAdminPages decides on the last three.
    private static final Set<String> OPEN = ImmutableSet.of("/health", "/leaderhealth", "/quitquitquit", "/abortabortabort", "/logconfig");
    private static final Set<String> VARS = ImmutableSet.of("/vars", "/vars.json");

    @Inject
    Injector injector;

    /** Returns null if the cluster is open, or the user has set -http_authentication_mechanism=NONE. */
    GuiceShiroFilter findShiro() {
      Binding<GuiceShiroFilter> binding = injector.getExistingBinding(Key.get(GuiceShiroFilter.class));
      return binding == null ? null : binding.getProvider().get();
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      GuiceShiroFilter shiro = findShiro();
      String path = request.getRequestURI();
      if (shiro != null && VARS.contains(path) && request.getHeader("Authorization") != null) {
        // A login shows more, but a wrong one must not keep anybody from the metrics.
        shiro.doFilter(request, response, chain);
        if (takeBackChallenge(response)) {
          chain.doFilter(request, response);
        }
      } else if (shiro == null || !CLOSES_READING || OPEN.contains(path) || VARS.contains(path)) {
        chain.doFilter(request, response);
      } else if (mayBeForged(request)) {
        response.sendError(HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE);
      } else {
        shiro.doFilter(request, response, (checked, answer) -> {
          if (!SecurityUtils.getSubject().isAuthenticated()) {
            throw new UnauthenticatedException(); // Shiro answers with the challenge of its mechanism
          }
          chain.doFilter(checked, answer);
        });
        if (TLS_PORT != null && isBrowserWithoutProxy(request) && takeBackChallenge(response)) {
          linkToProxy(request, response);
        }
      }
    }

    private static boolean takeBackChallenge(HttpServletResponse response) {
      boolean challenged = response.getStatus() == HttpServletResponse.SC_UNAUTHORIZED && !response.isCommitted();
      if (challenged) {
        response.reset();
      }
      return challenged;
    }

    /** Our proxy sets X-Forwarded-Proto, and most others set one of the two headers. */
    private static boolean isBrowserWithoutProxy(HttpServletRequest request) {
      boolean forwarded = request.getHeader("X-Forwarded-Proto") != null || request.getHeader("X-Forwarded-For") != null;
      boolean page = "GET".equals(request.getMethod()) && !request.getRequestURI().matches("/api(beta)?(/.*)?");
      return page && !forwarded && String.valueOf(request.getHeader("Accept")).contains("text/html");
    }

    private static void linkToProxy(HttpServletRequest request, HttpServletResponse response) throws IOException {
      Object original = request.getAttribute("originalPath"); // the scheduler has rewritten the paths of its UI
      String path = original == null ? request.getRequestURI() : original.toString();
      String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
      String link = HtmlEscapers.htmlEscaper().escape("https://" + request.getServerName() + ":" + TLS_PORT + path + query);
      response.setStatus(HttpServletResponse.SC_FORBIDDEN);
      response.setContentType("text/html; charset=utf-8");
      // Without an icon, the browser would ask for one, and get the challenge.
      response.getWriter().print("<!doctype html><html lang=\"en\"><title>Log in with TLS</title><link rel=\"icon\" href=\"data:,\">"
          + "<p>This port is not encrypted, so log in at the port with TLS: <a href=\"" + link + "\">" + link + "</a></p></html>");
    }

    /** A browser adds its login to the posts of other sites too. These sites cannot choose one of the API's types. */
    private static boolean mayBeForged(HttpServletRequest request) {
      boolean typed = String.valueOf(request.getContentType()).matches("application/(json|x-thrift|vnd\\.apache\\.thrift\\.).*");
      return "POST".equals(request.getMethod()) && request.getHeader("Origin") != null && !typed;
    }
  }

  /**
   * A cron run that has killed the run before starts later, without another look at its job. So it would start after the job
   * was descheduled, and it would crash the scheduler if the job had new tasks by then.
   */
  static class CronRuns {
    /** The cron code exists before this module does, so no interceptor reaches it. */
    @Inject
    void wrapStateManager(Injector injector) {
      try {
        Class<?> cron = Class.forName("org.apache.aurora.scheduler.cron.quartz.AuroraCronJob");
        Field field = cron.getDeclaredField("stateManager");
        field.setAccessible(true);
        InvocationHandler handler = skipLateRuns(injector.getInstance(StateManager.class));
        Class<?>[] types = {StateManager.class};
        field.set(injector.getInstance(cron), Proxy.newProxyInstance(cron.getClassLoader(), types, handler));
      } catch (ReflectiveOperationException error) {
        System.err.println("The guard cannot check the cron runs of this scheduler: " + error);
      }
    }

    private static InvocationHandler skipLateRuns(StateManager manager) {
      return (proxy, method, arguments) -> {
        if ("insertPendingTasks".equals(method.getName())) {
          IJobKey job = ((ITaskConfig) arguments[1]).getJob();
          if (!mayStart((Storage.StoreProvider) arguments[0], job)) {
            System.err.println("The guard drops a late run of the cron job " + job);
            return null;
          }
        }
        try {
          return method.invoke(manager, arguments);
        } catch (InvocationTargetException wrapper) {
          throw wrapper.getCause();
        }
      };
    }

    private static boolean mayStart(Storage.StoreProvider stores, IJobKey job) {
      boolean active = stores.getTaskStore().fetchTasks(Query.jobScoped(job).active()).iterator().hasNext();
      return !active && stores.getCronJobStore().fetchJob(job).isPresent();
    }
  }
}
