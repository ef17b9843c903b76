// The cards and lines of a picture, before they are laid out.
import type {TagMarkFragment} from '../api/generated'

export interface Label {
  /** The last part of the path, if it fits before the name. */
  prefix: string
  lines: string[]
  /** What tells the card from others with the same name, in lines. */
  qualifier: string[]
  /** The name in large letters, for a picture that is seen from afar. It is empty if it could be mistaken. */
  distant: string
}

/** How something relates to what is selected: it feeds it, is fed by it, or neither. */
export type Tone = 'selected' | 'up' | 'down' | 'plain' | 'dim'
/** What the comparison of two times says. */
export type Status = '' | 'added' | 'gone' | 'changed'

export interface Row {
  id: string
  name: string
  type: string
  shortType: string
  tags: readonly TagMarkFragment[]
  restricted: boolean
  lit: boolean
  status: Status
}

export interface Card {
  id: string
  /** The kind of data store, or GROUP. */
  kind: string
  icon: string
  label: Label
  /** The width that the card needs. It becomes as wide as the others of its layer. */
  width: number
  path: string
  name: string
  fullName: string
  system: string
  server: string
  /** What tells the card from another of the same name and server. */
  detail: string
  /** The line below the name. */
  summary: string
  /** What the summary has too, unless all cards share it: the system and the owner. */
  facts: string[]
  region: string
  tone: Tone
  status: Status
  /** The tags of the node and of its columns. */
  tags: readonly TagMarkFragment[]
  /** Whether the node is a placeholder. */
  restricted: boolean
  notices?: readonly {text: string}[]
  /** What is wrong with the node, or with a process that writes it. */
  problems?: readonly string[]
  /** Whether only dormant and one-off flows lead to the card, or only unseen ones. */
  faded?: boolean
  /** Whether the card is connected with the selected column only through a table-level edge. */
  possible?: boolean
  global: boolean
  pinned: boolean
  /** How many members a group has. */
  count: number
  /** The columns, or the members of a group. */
  rows: Row[]
  /** If the card has more rows than this, they scroll and have a filter. */
  mostRows?: number
  moreRows: number
  /** The plain copies of the card that are folded into its lines. */
  copies: readonly {id: string; name: string}[]
  /** How many neighbours are not shown, upstream and downstream. */
  before: number
  after: number
  producers: {id: string; name: string}[]
}

export interface Line {
  from: string
  to: string
  fromRow: string
  toRow: string
  tone: Tone
  status: Status
  /** Whether the line is a table-level edge in the path of a column, or lies beyond one. */
  coarse: boolean
  provisional: boolean
  /** Whether only a person has declared the flow. */
  declared: boolean
  /** Whether all of its flows are dormant or one-offs. */
  faded?: boolean
  /** Whether a probe has examined all of its flows without seeing the values. */
  unseen?: boolean
  /** Whether values arrive unchanged. */
  copy: boolean
  /** The IDs of the folded copies that the line passes. */
  via: readonly string[]
  weight: number
  /** The ID of a process that makes the data flow, or empty. */
  process: string
}

export interface Picture {
  cards: Card[]
  lines: Line[]
  /** Whether each region has a lane. */
  lanes: boolean
  /** The IDs of cards that stand on top of each other, each feeding the next. */
  stacks: string[][]
  /** How many lines among the neighbours of the root are left out. */
  omittedLines?: number
  /** Whether this is the map of the platform, which always fits and lights up the lines of one card. */
  isMap?: boolean
}

export const blankCard: Card = {
  id: '',
  kind: '',
  icon: '',
  label: {prefix: '', lines: [], qualifier: [], distant: ''},
  width: 0,
  path: '',
  name: '',
  fullName: '',
  system: '',
  server: '',
  detail: '',
  summary: '',
  facts: [],
  region: '',
  tone: 'plain',
  status: '',
  tags: [],
  restricted: false,
  global: false,
  pinned: false,
  count: 0,
  rows: [],
  moreRows: 0,
  copies: [],
  before: 0,
  after: 0,
  producers: [],
}

export const blankLine: Line = {
  from: '',
  to: '',
  fromRow: '',
  toRow: '',
  tone: 'plain',
  status: '',
  coarse: false,
  provisional: false,
  declared: false,
  copy: false,
  via: [],
  weight: 1,
  process: '',
}

/** A number of hops on each side. */
export interface Depth {
  up: number
  down: number
}

/** How many hops of a column's path are shown, and how many it has. */
export interface PathDepth {
  shown: Depth
  whole: Depth
}
