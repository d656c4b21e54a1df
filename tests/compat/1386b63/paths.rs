// The public Rust paths of release 1386b63. Compiling this file is the test.

items!(faultline_course: Action Address AddressError Block Check CheckStatus Code Comparison Course
    Diagnostic Difference Engine EngineReply EngineRequest Example Found Inline LINK_VERSION Lesson
    LinkError MAX_CODE_BYTES MAX_COMMANDS MAX_COMMAND_BYTES MAX_END MAX_LINK_CHARS MAX_NAME_BYTES
    MAX_OPTION MAX_OPTIONS MAX_PANES MAX_PARAMS MAX_RUN_BYTES MAX_SENTENCE MAX_STEPS MAX_TIME_NS
    MAX_TITLE MAX_TITLE_BYTES MAX_UNDO MAX_VALUE_BYTES Pane Panes ProgramError Readings Recorded
    RecordedPane RecordingPane RecordingRequest Run RunError SETTLE_EVENTS Search SearchGoal
    SearchResult Session Step TimedCommand Track address author check compile console designs
    explore export handout html lesson link lint nearest plain puzzle ranking recording run samples
    session statistics still story sweep);
methods!(faultline_course::Address: parse lesson of_run of_story telling embeds has_codes story run
    on);
methods!(faultline_course::Course: of lesson run_of);
methods!(faultline_course::Inline: plain);
methods!(faultline_course::Panes: contain);
methods!(faultline_course::Readings: of find holds);
methods!(faultline_course::RecordingRequest: start);
methods!(faultline_course::Run: to_file from_file to_link from_link check_limits of_system name
    fault_count place set after);
methods!(faultline_course::Session: open open_among lesson system run seed values commands answer
    has_commands panes_of id_in_pane pane_count pane pane_id is_compared lab view duration
    checkpoint_size end extend fingerprints fingerprint insert insert_in edit can_edit edit_in
    remove remove_in set set_in set_seed act_in go_to undo redo can_undo can_redo edits code
    played_code printed set_code needs_recording recording recording_of_seeds asked_nothing
    asking_choice opens_at play take_back now events next_time seek settle is_settled step step_back
    differences undisturbed disturbed fork compare keep step_index current_step check_status
    step_holds is_judged take_step run_step finish_step go_to_step is_done begin_again search_for
    search back_to_notable);
methods!(faultline_course::Step: marks right);
methods!(faultline_course::TimedCommand: fault is_fault);
items!(faultline_course::address: Address AddressError);
items!(faultline_course::author: Diagnostic Files MAX_FILE_BYTES MAX_STEPS_PER_LESSON compile lint
    still);
items!(faultline_course::check: Found Readings);
items!(faultline_course::console: Completion Console Entry);
methods!(faultline_course::console::Completion: of words);
methods!(faultline_course::console::Console: for_printing enter entries is_busy is_within_line read
    has_next turn take_rest interrupt);
items!(faultline_course::designs: Design Designs figures);
methods!(faultline_course::designs::Designs: from_text to_text best add);
items!(faultline_course::explore: Counterexample Exploration ExploreRequest Explored NoProperty
    Outcome Promise Trial);
methods!(faultline_course::explore::Exploration: new trials take explored promises);
methods!(faultline_course::explore::Trial: outcome);
items!(faultline_course::export: Export ExportError Format HistoryLine LessonSteps MAX_CELLS
    MAX_CLOCK_CELLS MAX_FILE_BYTES MAX_LOG_ENTRIES MAX_PROGRESS_BYTES MAX_ROWS Progress
    ProgressFileError RunFileError TransactionRecord TransactionsLine millis progress_file
    read_progress_file table);
methods!(faultline_course::export::Export: new step finish);
methods!(faultline_course::export::Format: extension media_type);
items!(faultline_course::handout: key sheet);
items!(faultline_course::html: blocks document inlines sentence stage);
items!(faultline_course::lesson: Action Block Check Code Comparison Course Example Inline Lesson
    MAX_OPTION MAX_OPTIONS MAX_SENTENCE MAX_TITLE Step Track plain);
items!(faultline_course::link: LINK_VERSION LinkError MAX_CODE_BYTES MAX_COMMANDS MAX_COMMAND_BYTES
    MAX_LINK_CHARS MAX_NAME_BYTES MAX_PANES MAX_PARAMS MAX_RUN_BYTES MAX_STEPS MAX_TIME_NS
    MAX_TITLE_BYTES MAX_VALUE_BYTES);
items!(faultline_course::nearest: did_you_mean nearest);
items!(faultline_course::puzzle: Attempt Puzzle Puzzles Tried);
methods!(faultline_course::puzzle::Puzzle: start par attempt);
methods!(faultline_course::puzzle::Puzzles: from_text to_text add merge keep);
items!(faultline_course::ranking: Ranked Ranking SeedRanking);
methods!(faultline_course::ranking::Ranking: new step ranked count metric);
methods!(faultline_course::ranking::SeedRanking: new ranked metric);
items!(faultline_course::recording: Engine EngineReply EngineRequest ProgramError Recorded
    RecordedPane RecordingPane RecordingRequest);
items!(faultline_course::run: Pane Panes Run TimedCommand);
items!(faultline_course::samples: Column Number Row Samples Table);
methods!(faultline_course::samples::Number: of value);
methods!(faultline_course::samples::Row: number);
methods!(faultline_course::samples::Samples: new interval every table next follow step);
methods!(faultline_course::samples::Table: columns rows cells add);
items!(faultline_course::session: CheckStatus Difference MAX_END MAX_UNDO RunError SETTLE_EVENTS
    Search SearchGoal SearchResult Session);
items!(faultline_course::statistics: Histogram Summary median summarise);
methods!(faultline_course::statistics::Histogram: of);
items!(faultline_course::story: MAX_NOTE MAX_STORY_STEPS Story StoryStep);
methods!(faultline_course::story::Story: slug to_folder from_folder to_link from_link list_from_text
    list_to_text checked lesson);
items!(faultline_course::sweep: Metric Numbers SeedResult Sweep metrics numbers);
methods!(faultline_course::sweep::SeedResult: of number);
methods!(faultline_course::sweep::Sweep: new step outcomes);
items!(faultline_isolation: Action Anomaly Dependency DependencyKind Level Operation Outcome
    ReadFault Transaction Value Verdict check);
methods!(faultline_isolation::Anomaly: name);
methods!(faultline_isolation::Verdict: allows);
items!(faultline_lessons: read_folder);
items!(faultline_linearizability: Action Model Operation Value Verdict check);
items!(faultline_script: Call Clock CodeError Kind Limits Source Starlark Stats check memory
    record);
items!(faultline_script::memory: Counting allocations peak reset_peak taken);
items!(faultline_sim: Action CommandId Counts Described DropReason Entry EntryId Fault FaultError
    FaultKind Fingerprint Flight Kernel Kind Latency Limits Link LinkChange Loss MessageAction
    MessageId MessageIdError Model Monitor Network NodeId OperationId Outbox Outcome Payload Placed
    Process Progress Property Purpose RULES_MAX Recording Refusal Rule Span Status Stop Stream
    Summary Time TimeError Timeline TimerId Verdict World conformance property workloads);
methods!(faultline_sim::DropReason: as_str);
methods!(faultline_sim::Fault: name node check kind);
methods!(faultline_sim::FaultKind: name text);
methods!(faultline_sim::Fingerprint: new word text display value);
methods!(faultline_sim::Kernel: now event_count next_time seed stream node_count ids status
    first_entry life is_up running clock_of own_time network losses counts counters counter samples
    mean operations fingerprint recording next_entry entries_overflowed);
methods!(faultline_sim::Kind: name message_id);
methods!(faultline_sim::Latency: draw);
methods!(faultline_sim::Link: new);
methods!(faultline_sim::MessageId: is_copy as_u64);
methods!(faultline_sim::Network: new constant around uniform default_link set_default_link link
    set_link change_link partition heal is_partitioned has_cuts group is_cut rules add_rule
    clear_rules set_slowness slowness);
methods!(faultline_sim::NodeId: index);
methods!(faultline_sim::Rule: new);
methods!(faultline_sim::Span: scaled);
methods!(faultline_sim::Stream: derive unit range index chance percent exp exp_span normal span);
methods!(faultline_sim::Summary: add count sum mean min max quantile);
methods!(faultline_sim::Time: since);
methods!(faultline_sim::TimerId: as_u64);
items!(faultline_sim::conformance: Ask Bell Chat Chatter PROGRAMS Program Word);
methods!(faultline_sim::conformance::Program: run);
items!(faultline_sim::property: Moment Monitor Property Quantifier Verdict);
items!(faultline_sim::workloads: Check Limit NAMES Options Report SEED Sfc32 UnknownWorkload run);
methods!(faultline_sim::workloads::Sfc32: new unit range exp other);
items!(faultline_systems: Buckets COMMANDS_MAX COMMAND_CHARS_MAX COMMON_COMMANDS CommandError
    CommandSpec Curve Elapsed Field FromValue Integral Lab Latest LogEntry MessageEdit MessageEnd
    MessageReport MetricSpec MetricValue Metrics NetworkReport NodeReport NodeState OwnCommand
    ParamError ParamKind ParamSpec PlacedCommand Preset Programmable Progress PropertyReport
    PropertyState ReadCommand Sampled Scene SpaceTimeModel States Stopwatch System SystemInfo
    TimerReport Value Values Window breaker bully canary capstone catalogue code commands datacenter
    each_system find gossip kv lab message_command metrics module_name number on_circle own_nodes
    panels param quorum raft rate_limit record registry rpc service sharding space_time stampede
    status text topology traffic transactions typed values);
methods!(faultline_systems::Curve: record max points line size_bytes);
methods!(faultline_systems::Elapsed: begin end goes_on span);
methods!(faultline_systems::Integral: record total);
methods!(faultline_systems::Lab: info values seed now events furthest next_time seek step step_back
    commands command program_commands can_read insert insert_for_program line_of remove edit view
    metrics properties text typed is_awaited operations shared_operations transactions node_names
    fingerprint trace entries notable_after notable_before checkpoint_size last_entry inspect
    message network answer judge);
methods!(faultline_systems::MetricSpec: declared name_of describes);
methods!(faultline_systems::NodeState: state disk);
methods!(faultline_systems::ParamKind: default_value read extremes);
methods!(faultline_systems::ParamSpec: parse);
methods!(faultline_systems::PropertyState: name);
methods!(faultline_systems::SpaceTimeModel: new update forget known look_at when command_times
    traffic diagram);
methods!(faultline_systems::Stopwatch: record total longest);
methods!(faultline_systems::Values: defaults set specs get iter differences_from differences int
    float span bool choice);
items!(faultline_systems::breaker: Breaker INFO);
items!(faultline_systems::bully: Bully INFO);
items!(faultline_systems::canary: Canary INFO);
items!(faultline_systems::capstone: Capstone INFO);
items!(faultline_systems::catalogue: find module_name registry);
items!(faultline_systems::code: Answers Builtin Caller CodeSpec Datum Entries Function FunctionSpec
    Given Object ObjectRef Player Program ProgramCommand Refusal StartWith Tape Turn apply_changes
    changes look name_of parameters question);
methods!(faultline_systems::code::Datum: describe);
methods!(faultline_systems::code::FunctionSpec: name);
methods!(faultline_systems::code::Player: new);
items!(faultline_systems::commands: COMMAND_CHARS_MAX COMMON_COMMANDS Command Names Words fault_text
    partition_command read_fault unknown_command);
items!(faultline_systems::datacenter: DataCenter INFO);
items!(faultline_systems::gossip: Gossip INFO);
items!(faultline_systems::kv: INFO Kv);
items!(faultline_systems::lab: COMMANDS_MAX CommandError Field Lab LogEntry MessageEdit MessageEnd
    MessageReport NetworkReport NodeReport NodeState OwnCommand PlacedCommand Programmable Progress
    PropertyReport PropertyState ReadCommand Scene SpaceTimeModel System TimerReport Window
    message_command on_circle space_time status topology);
items!(faultline_systems::number: read);
items!(faultline_systems::own_nodes: INFO OwnNodes message program);
items!(faultline_systems::own_nodes::message: Body);
items!(faultline_systems::own_nodes::program: BUILTINS Effect FUNCTIONS Handlers ON_MESSAGE ON_START
    ON_TIMER Surroundings message);
methods!(faultline_systems::own_nodes::program::Handlers: new call);
items!(faultline_systems::panels: bars expected line seconds series steps table);
items!(faultline_systems::param: FromValue ParamKind ParamSpec Preset Value);
items!(faultline_systems::quorum: INFO Quorum);
items!(faultline_systems::raft: INFO Raft);
items!(faultline_systems::rate_limit: INFO RateLimit);
items!(faultline_systems::record: Buckets Curve Elapsed Integral Latest Sampled States Stopwatch);
items!(faultline_systems::registry: INFO Registry);
items!(faultline_systems::rpc: INFO Rpc);
items!(faultline_systems::service: INFO Service);
items!(faultline_systems::sharding: INFO Sharding hashing strategies);
methods!(faultline_systems::sharding::Sharding: new nodes look);
items!(faultline_systems::sharding::hashing: Hash Placer Point Strategy jump);
methods!(faultline_systems::sharding::hashing::Hash: of of_number bits differs_in stretched modulo
    turn hex);
methods!(faultline_systems::sharding::hashing::Placer: new place_all point points);
items!(faultline_systems::sharding::strategies: BUILTINS);
items!(faultline_systems::stampede: INFO Stampede);
items!(faultline_systems::text: PEOPLE excerpt grouped listed shortened);
items!(faultline_systems::traffic: Answer Arrivals Call Calls Demand Discipline Done Due Job
    Latencies Peak Percentiles Plan Shares Slices Source Station arrivals calls erlang_c latencies
    station theory window);
methods!(faultline_systems::traffic::Arrivals: poisson gap);
methods!(faultline_systems::traffic::Demand: draw);
methods!(faultline_systems::traffic::Latencies: new record mean percentiles recent size_bytes);
methods!(faultline_systems::traffic::Peak: within record max);
methods!(faultline_systems::traffic::Shares: new record counts size_bytes);
items!(faultline_systems::traffic::arrivals: Arrivals Demand Due Source);
items!(faultline_systems::traffic::calls: Answer Call Calls);
items!(faultline_systems::traffic::latencies: Latencies Percentiles);
items!(faultline_systems::traffic::station: Discipline Done Job Plan Station);
items!(faultline_systems::traffic::theory: erlang_c);
items!(faultline_systems::traffic::window: Peak Shares Slices);
items!(faultline_systems::transactions: INFO Transactions);
items!(faultline_systems::typed: CommandLine HttpRequest Prints Read ReadTyped Typed);
methods!(faultline_systems::typed::CommandLine: option number request);
methods!(faultline_systems::typed::HttpRequest: read field refused);
methods!(faultline_systems::typed::Typed: screen);
items!(faultline_systems::values: ParamError Values);
items!(faultline_view: Bar Bars Column DropPlace Label LaneEvent MarkKind MessageFate NodeStatus
    OTHERS Panel PartitionSpan Selection Series SeriesLine SeriesMark SpaceTime SpaceTimeLane
    SpaceTimeMark SpaceTimeMessage StatusSpan Table Tone Topology TopologyCell TopologyLink
    TopologyLoss TopologyMessage TopologyNode UnexplainedAnswer View choose_lanes display measure
    number paint panel picture push_message_id sentences spacetime svg theme);
methods!(faultline_view::Selection: is_message is_mark is_node);
methods!(faultline_view::SpaceTime: lane_name selected_message selected_mark);
methods!(faultline_view::SpaceTimeMessage: end_ns);
methods!(faultline_view::Tone: area);
items!(faultline_view::display: Anchor Bounds Dash DisplayList Family Geometry Paint Point Rect
    Shape Size Span Stroke Target TargetKind Text Weight arrow_corners);
methods!(faultline_view::display::Bounds: distance rect);
methods!(faultline_view::display::Dash: pattern);
methods!(faultline_view::display::DisplayList: new clear shapes targets points str hit find push
    add_str text_bounds extent add_list rect text_span arc);
methods!(faultline_view::display::Geometry: split_off);
methods!(faultline_view::display::Paint: new);
methods!(faultline_view::display::Point: new at_turn moved toward distance);
methods!(faultline_view::display::Rect: new right bottom center overlaps inset);
methods!(faultline_view::display::Size: new);
methods!(faultline_view::display::Span: is_empty);
methods!(faultline_view::display::Stroke: new dashed faded);
methods!(faultline_view::display::Weight: number);
items!(faultline_view::measure: fit width);
items!(faultline_view::number: next_round push_count push_moment push_readable push_short
    push_tick);
items!(faultline_view::paint: SpaceTimeFrame cluster lanes_that_fit node_name paint paint_into
    paint_untitled preferred_height space_time title);
methods!(faultline_view::paint::SpaceTimeFrame: plot x_of time_at duration_of y_of lane_at others);
items!(faultline_view::panel: Bar Bars Column Label NodeStatus Panel Series SeriesLine SeriesMark
    Table Tone Topology TopologyCell TopologyLink TopologyLoss TopologyMessage TopologyNode View
    push_message_id);
items!(faultline_view::picture: Align Band Block Content Dots Drawing End Fill Frame FrameShape Grid
    Group Level Line Link Picture Run Sign Stage Text TextSize Track band cluster column dots
    drawing either figure grid group level_line link places queue row says sign space text track
    word);
methods!(faultline_view::picture::Band: span);
methods!(faultline_view::picture::Block: strong marked tone quiet size wide high across down centred
    optional gap wraps boxed outlined line filled soft hatched level round underlined bracketed);
methods!(faultline_view::picture::Dots: count is_one widths heights pitch);
methods!(faultline_view::picture::Frame: is_seen encloses paint);
methods!(faultline_view::picture::Group: sign hollow);
methods!(faultline_view::picture::Line: stroke);
methods!(faultline_view::picture::Link: tone line arrow lost);
methods!(faultline_view::picture::Picture: new link level band says mark);
methods!(faultline_view::picture::Track: x);
items!(faultline_view::sentences: headline panel push_space_time_event push_space_time_mark
    push_space_time_message space_time view);
items!(faultline_view::spacetime: DropPlace LaneEvent MarkKind MessageFate OTHERS PartitionSpan
    Selection SpaceTime SpaceTimeLane SpaceTimeMark SpaceTimeMessage StatusSpan UnexplainedAnswer
    choose_lanes);
items!(faultline_view::svg: Description escaped view write);
items!(faultline_view::theme: Swatch Theme);
methods!(faultline_view::theme::Theme: graphic text letters);
