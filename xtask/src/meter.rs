//! Lets the host of a WebAssembly module stop it, whatever it computes.
//!
//! A browser cannot interrupt WebAssembly from outside, and many built-in functions of QuickJS never ask whether to go on. So the module gets
//! fuel. Each turn of a loop uses one unit, and copying or filling memory uses more. Without fuel, the module calls the import `env.refuel`,
//! which returns new fuel or throws. `www/base/engine/quickjs.ts` looks at the clock there.

use std::error::Error;
use std::mem;

use walrus::ir::{BinaryOp, Instr, InstrSeq, InstrSeqId, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, FunctionId, GlobalId, InstrSeqBuilder, LocalId, ModuleConfig, ValType};

/// Copying or filling two to the power of this many bytes takes about as long as a turn of a loop.
const BYTES_A_UNIT: i32 = 4;

/// Writes the module with fuel to another file.
pub fn meter(from: &str, to: &str) -> Result<(), Box<dyn Error>> {
    let mut module = ModuleConfig::new()
        .generate_name_section(false)
        .generate_producers_section(false)
        .parse_file(from)?;
    let returns_fuel = module.types.add(&[], &[ValType::I32]);
    let empty = ConstExpr::Value(Value::I32(0));
    let meter = Meter {
        refuel: module.add_import_func("env", "refuel", returns_fuel).0,
        fuel: module.globals.add_local(ValType::I32, true, false, empty),
        length: module.locals.add(ValType::I32),
    };
    for (_, function) in module.funcs.iter_local_mut() {
        let mut found = Blocks::default();
        dfs_in_order(&mut found, function, function.entry_block());
        for block in found.all {
            meter.count_bytes(&mut function.builder_mut().instr_seq(block));
        }
        for block in found.loops {
            meter.count_turns(&mut function.builder_mut().instr_seq(block));
        }
    }
    Ok(module.emit_wasm_file(to)?)
}

struct Meter {
    refuel: FunctionId,
    fuel: GlobalId,
    /// Holds the length of a copy for a moment.
    length: LocalId,
}

impl Meter {
    fn count_turns(&self, block: &mut InstrSeqBuilder) {
        let body = mem::take(block.instrs_mut());
        block
            .global_get(self.fuel)
            .i32_const(1)
            .binop(BinaryOp::I32Sub)
            .global_set(self.fuel);
        block.global_get(self.fuel).i32_const(0).binop(BinaryOp::I32LtS);
        let refuel = |empty: &mut InstrSeqBuilder| {
            empty.call(self.refuel).global_set(self.fuel);
        };
        block.if_else(None, refuel, |_| ());
        block.instrs_mut().extend(body);
    }

    /// The next turn of a loop notices if the fuel is used up.
    fn count_bytes(&self, block: &mut InstrSeqBuilder) {
        for (instruction, place) in mem::take(block.instrs_mut()) {
            if matches!(instruction, Instr::MemoryCopy(_) | Instr::MemoryFill(_)) {
                block.local_tee(self.length).global_get(self.fuel);
                block
                    .local_get(self.length)
                    .i32_const(BYTES_A_UNIT)
                    .binop(BinaryOp::I32ShrU);
                block.binop(BinaryOp::I32Sub).global_set(self.fuel);
            }
            block.instrs_mut().push((instruction, place));
        }
    }
}

/// The blocks of a function, and those that are loops.
#[derive(Default)]
struct Blocks {
    all: Vec<InstrSeqId>,
    loops: Vec<InstrSeqId>,
}

impl<'a> Visitor<'a> for Blocks {
    fn start_instr_seq(&mut self, block: &'a InstrSeq) {
        self.all.push(block.id());
        for (instruction, _) in block.iter() {
            if let Instr::Loop(inner) = instruction {
                self.loops.push(inner.seq);
            }
        }
    }
}
